# Takes the cluster off its hosts, its data included. On a terminal it asks for the cluster's name (cluster_context);
# a script says -e confirm=yes. With --limit only hosts that are no nodes any more: remove-node.yaml comes first.
- name: Is this the cluster
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_prompt:
    - name: typed_name
      prompt: >-
        This removes the cluster and all of its data. Type its name (cluster_context) to go on; a script says
        -e confirm=yes
      private: false
      when: vars.confirm === undefined
  vars:
    name_of_cluster: <%= vars.cluster_context ?? 'k3s-ansible' %>
  tasks:
    - name: the answer
      assert:
        that: "['yes', true, name_of_cluster].includes(vars.confirm) || vars.typed_name === name_of_cluster"
        fail_msg: that is not the name of the cluster; nothing was touched
      run_once: true

    - import_role: { name: k3s_reset, tasks_from: guard }
      vars: { k3s_reset_force: "<%= vars.force ?? false %>" }
      run_once: true

- name: Agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  roles: [k3s_reset]

- name: Servers that joined
  hosts: <%= vars.server_group ?? 'server' %>:!<%= vars.server_group ?? 'server' %>[0]
  become: true
  roles: [k3s_reset]

- name: The first server
  hosts: <%= vars.server_group ?? 'server' %>[0]
  become: true
  roles: [k3s_reset]
