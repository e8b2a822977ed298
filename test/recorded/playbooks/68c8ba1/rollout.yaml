# Part of cluster.yaml and upgrade.yaml, which look before they leap: every node in its turn, restarted only where its k3s
# has not loaded what the inventory says.
- name: Servers, one voter at a time
  hosts: <%= k3s_servers %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - include_role: { name: k3s_upgrade, tasks_from: save }
  roles: [k3s_server]

- name: Agents, a few at a time
  hosts: <%= k3s_agents_by_zone %>
  become: true
  serial: <%= k3s_agent_batches %>
  any_errors_fatal: true
  roles: [k3s_agent]

- name: The nodes
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_upgrade, tasks_from: nodes }

    - include_role: { name: k3s_addons, tasks_from: asked }
