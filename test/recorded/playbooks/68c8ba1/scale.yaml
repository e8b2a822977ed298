# Brings the cluster to the hosts of the inventory, or one pool to a number of its hosts; nodes that stay are left alone.
#   tsplay -i inventory.yaml scale.yaml                                  hosts that are not in the cluster yet join
#   tsplay -i inventory.yaml scale.yaml -e pool=gpu -e replicas=5        a pool: a group of agents; the last ones leave
#   tsplay -i inventory.yaml scale.yaml -e prune=true                    nodes that the inventory does not know go, too
# -e force=true goes on where pods do not leave in time.
- name: Ask the servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: &wish
    k3s_scale_pool: <%= vars.pool ?? null %>
    k3s_scale_replicas: <%= vars.replicas ?? null %>
    k3s_scale_prune: <%= vars.prune ?? false %>
  tasks:
    - import_role: { name: k3s_scale, tasks_from: refuse }
      run_once: true

    - import_role: { name: k3s_remove, tasks_from: look }

- name: Decide who comes and who goes
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  gather_facts: false
  any_errors_fatal: true
  vars: *wish
  tasks:
    - import_role: { name: k3s_remove, tasks_from: know }
      run_once: true

    - import_role: { name: k3s_scale }
      run_once: true

    - name: who goes
      set_fact:
        k3s_removal: "<%= ({ ally: null, leaving: [] }) %>"
        k3s_kept: []
        k3s_left: []
        k3s_remove_names: <%= [...k3s_scaling.pruned, ...k3s_scaling.leaving] %>
        k3s_remove_force: "<%= toBool(vars.force ?? false) %>"
      run_once: true

    - import_role: { name: k3s_remove, tasks_from: refuse }
      run_once: true
      when: k3s_remove_names.length > 0

# A name, a machine-id or a clock is only wrong beside others. Whom nobody can ask is left out; the rest goes on.
- name: Ask those that come, and the nodes that they come to
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: k3s_scaling.coming.length === 0 || ![...k3s_scaling.coming, ...k3s_scaling.staying].includes(inventory_hostname)

    - name: its facts
      setup: {}

- name: Refuse what cannot work
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - &newcomers
      meta: end_host
      when: "!k3s_scaling.coming.includes(inventory_hostname)"
  roles:
    # Beside each other and the nodes that answered; of the others, their names are known.
    - role: preflight
      vars:
        k3s_nodes: <%= [...k3s_scaling.coming, ...k3s_scaling.staying] %>
        preflight_new_cluster: false
        preflight_count: <%= k3s_scaling.coming.length + k3s_scaling.staying.length + k3s_scaling.strangers.length - k3s_scaling.pruned.length %>
        preflight_taken: >-
          <%= k3s_view.nodes.filter(node => !k3s_removal.leaving.some(gone => gone.name === node.name)
            && !ansible_play_hosts.includes(node.host)).map(node => node.name) %>
    - role: k3s_upgrade
      vars:
        k3s_first_server: <%= k3s_scaling.ally %>
        k3s_witness: <%= k3s_scaling.ally %>
        k3s_upgrade_hosts: <%= k3s_scaling.coming.filter(host => ansible_play_hosts.includes(host)) %>

- name: Prepare the hosts that come
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  pre_tasks: [*newcomers]
  roles: [node_prep, container_runtime, cgroup_driver]

- name: Nodes that joined through a server that goes
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: >-
        !k3s_removal.leaving.some(each => each.server)
        || !k3s_view.nodes.some(each => each.host === inventory_hostname && each.ready)

    - import_role: { name: k3s_remove, tasks_from: repoint }

- name: The cluster forgets who goes
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_remove, tasks_from: forget }
      run_once: true
      when: k3s_removal.leaving.length > 0

- name: What an earlier run may have left
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: "!k3s_scaling.spares.includes(inventory_hostname)"

    - name: is something of k3s there
      stat: { path: /etc/rancher/k3s }
      ignore_unreachable: true
      register: k3s_spare

- name: The nodes let those in that come, and nobody else
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  pre_tasks:
    - meta: end_host
      when: >-
        k3s_scaling.coming.length + k3s_left.length
          + k3s_scaling.spares.filter(host => hostvars[host].k3s_spare?.stat?.exists === true).length === 0
        || !(k3s_scaling.coming.includes(inventory_hostname) || k3s_view.nodes.some(each => each.host === inventory_hostname))
        || k3s_left.some(gone => gone.host === inventory_hostname)

    - name: its firewall
      setup: {}
      when: k3s_scaling.coming.length === 0
  roles:
    - role: firewall
      vars: &nodes
        k3s_servers: >-
          <%= (groups[server_group] ?? []).filter(host => k3s_scaling.coming.includes(host) || k3s_view.nodes.some(each => each.host === host)) %>
        k3s_agents: >-
          <%= (groups[agent_group] ?? []).filter(host => k3s_scaling.coming.includes(host)
            || (k3s_view.nodes.some(each => each.host === host) && !k3s_left.some(gone => gone.host === host))) %>
        firewall_gone: >-
          <%= k3s_left.flatMap(gone => [...(gone.host === null ? [] : [hostvars[gone.host].ansible_host ?? gone.host]), ...gone.addresses]) %>

- name: Hosts that left are cleaned
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  pre_tasks:
    - meta: end_host
      when: >-
        !k3s_left.some(gone => gone.host === inventory_hostname)
        && !(k3s_scaling.spares.includes(inventory_hostname) && vars.k3s_spare?.stat?.exists === true)

    - name: does it answer
      setup: {}
      ignore_unreachable: true
      register: k3s_leaver_answer

    - meta: end_host
      when: k3s_leaver_answer.unreachable === true
  roles: [k3s_reset]

- name: Servers that come, one voter at a time
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_host
      when: "!k3s_scaling.coming.includes(inventory_hostname)"
  roles:
    - role: k3s_server
      vars: &join
        k3s_first_server: <%= k3s_scaling.ally %>
        k3s_join_address: <%= k3s_scaling.endpoint %>

- name: Agents that come
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  serial: 50
  pre_tasks:
    - meta: end_host
      when: "!k3s_scaling.coming.includes(inventory_hostname)"
  roles:
    - role: k3s_agent
      vars: *join

- name: What there is now
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: false
  vars: *wish
  tasks:
    - import_role: { name: k3s_remove, tasks_from: see }

    - import_role: { name: k3s_scale, tasks_from: report }
      run_once: true

    - name: nobody had to stay
      assert:
        that: k3s_kept.length === 0
        fail_msg: "stays in the cluster, and works as before: <%= k3s_kept.join('; ') %>"
      run_once: true
