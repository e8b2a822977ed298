# Takes one node out of the cluster and k3s off its host:
#   tsplay -i inventory.yaml remove-node.yaml -e node=agent-3
# Any node: an agent, a server, the first server, one whose host is dead or not in the inventory any more. What cannot
# work is refused before the first change. -e force=true goes on where pods do not leave in time, where a server that
# stays is not well (never below etcd's majority), and where a node works whose host cannot be reached.
- name: Ask the servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: false
  vars_prompt:
    - name: node
      prompt: Which node is to go
      private: false
      when: vars.node === undefined
  tasks:
    - import_role: { name: k3s_remove, tasks_from: look }

- name: Refuse what cannot work
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: what is asked for
      set_fact:
        k3s_remove_names: <%= [String(vars.node)] %>
        k3s_remove_force: "<%= toBool(vars.force ?? false) %>"
      run_once: true

    - import_role: { name: k3s_remove, tasks_from: refuse }
      run_once: true

- name: The host that leaves
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - meta: end_host
      when: k3s_removal.leaving[0].host !== inventory_hostname

    - name: does it answer
      setup: {}
      ignore_unreachable: true
      register: k3s_leaver_answer

    - name: a node that works can be stopped
      assert:
        that: k3s_leaver_answer.unreachable !== true || !k3s_removal.leaving[0].ready || k3s_remove_force
        fail_msg: >-
          <%= inventory_hostname %> cannot be reached, but its node is Ready: k3s would go on there.
          Make it reachable, or -e force=true and stop it yourself. Nothing was changed

- name: Nodes that joined through it
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: >-
        !k3s_removal.leaving[0].server || k3s_removal.leaving[0].host === inventory_hostname
        || !k3s_view.nodes.some(each => each.host === inventory_hostname && each.ready)

    - import_role: { name: k3s_remove, tasks_from: repoint }

- name: The cluster
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_remove, tasks_from: forget }
      run_once: true

    - name: it did not have to stay
      assert:
        that: k3s_kept.length === 0
        fail_msg: "stays in the cluster, and works as before: <%= k3s_kept.join('; ') %>"
      run_once: true

- name: The other nodes close what was open for it
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: k3s_removal.leaving[0].host === inventory_hostname || !k3s_view.nodes.some(each => each.host === inventory_hostname && each.ready)

    - name: its firewall
      setup: {}

    - import_role: { name: firewall }
      vars:
        # A server without an agent is no node; one that is down nobody knows of.
        k3s_peers: >-
          <%= [...(groups[server_group] ?? []), ...(groups[agent_group] ?? [])].filter(host => host !== k3s_removal.leaving[0].host
            && (hostvars[host].k3s_agentless || k3s_view.nodes.some(node => node.host === host))) %>
        k3s_servers: <%= (groups[server_group] ?? []).filter(host => k3s_peers.includes(host)) %>
        k3s_agents: <%= (groups[agent_group] ?? []).filter(host => k3s_peers.includes(host)) %>
        # Whoever is down was not asked: what it is let in by stays, and what the one that leaves was let in by goes all the same.
        firewall_seen: <%= k3s_view.nodes.filter(node => node.ready && ansible_play_hosts.includes(node.host)).map(node => node.host) %>
        firewall_gone: >-
          <%= k3s_left.flatMap(gone => [...(gone.host === null ? [] : [hostvars[gone.host].ansible_host ?? gone.host]), ...gone.addresses]) %>

- name: The host is cleaned
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: false
  tasks:
    - meta: end_host
      when: k3s_removal.leaving[0].host !== inventory_hostname || vars.k3s_leaver_answer?.unreachable === true

    - import_role: { name: k3s_reset }

- name: What is left
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: k3s_remove, tasks_from: report }
