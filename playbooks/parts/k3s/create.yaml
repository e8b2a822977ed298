# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Starts the nodes of a new cluster, without waiting for each.
  tsplay_version: 0.10.0-dev

# A new cluster starts in parallel once its first server is up; etcd admits one member at a time. Later plays wait for each node.
# The starts of servers are staggered: of two simultaneous requests to join, etcd drops one, and k3s repeats it only after 20 s.
- name: Start the servers of a new cluster
  hosts: <%= k3s_early_servers %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [{ role: k3s_server, vars: { k3s_start_only: true } }]

- name: Start the agents of a new cluster
  hosts: <%= k3s_early_agents %>
  become: true
  any_errors_fatal: true
  roles: [{ role: k3s_agent, vars: { k3s_start_only: true } }]

# The first server may have its pods already. The kubelet's own retry would start both Jobs of Traefik at once.
- name: Start the first pods of a new cluster
  hosts: <%= k3sNewNodes(groups.all, hostvars) %>
  become: true
  gather_facts: false
  tasks:
    - include_role: { name: k3s_service, tasks_from: wake-pods }
