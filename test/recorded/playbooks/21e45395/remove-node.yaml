# Removes one node from the cluster, and k3s from its host:
#   tsplay -i inventory.yaml remove-node.yaml -e node=agent-3
# Works for every node, also for the first server, and for nodes whose host is down or no longer in the inventory. Everything is checked
# before the first change. -e force=true continues if draining takes too long, if another failure would stop etcd (but never
# if etcd would lose its majority), and if the host of a working node is unreachable.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Plan the removal
  hosts: &cluster <%= [vars.server_group ?? 'server', ...groups[vars.agent_group ?? 'agent'] ?? []] %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_prompt:
    - name: node
      prompt: Name of the node to remove
      private: false
      when: vars.node === undefined
  tasks:
    - name: Set what to remove
      set_fact:
        k3s_remove_names: <%= [String(vars.node)] %>
        k3s_remove_force: <%= toBool(vars.force ?? false) %>

    - import_role: { name: k3s_remove, tasks_from: query-nodes }
    - import_role: { name: k3s_remove, tasks_from: plan }

    # The hosts of the plays below: k3s_leave and k3s_stay.
    - import_role: { name: k3s_remove, tasks_from: group-hosts }

- name: Check the host that leaves
  hosts: <%= groups.k3s_leave ?? [] %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_remove, tasks_from: check-host }

- name: Give nodes that joined through it another server
  hosts: <%= groups.k3s_stay ?? [] %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_remove, tasks_from: update-server-url }
      when: k3s_removal.leave[0].server

- name: Remove the node from the cluster
  hosts: *cluster
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_remove, tasks_from: remove-nodes }

    - import_role: { name: k3s_remove, tasks_from: check-removed }

- name: Close the firewalls of the other nodes
  hosts: <%= groups.k3s_stay ?? [] %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_remove, tasks_from: update-firewall }

- name: Uninstall k3s from the host
  hosts: <%= groups.k3s_leave ?? [] %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_reset }
      when: k3s_leaving_facts.unreachable !== true

- name: Show the result
  hosts: *cluster
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_remove, tasks_from: report }
