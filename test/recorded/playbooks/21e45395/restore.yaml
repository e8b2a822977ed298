# Restores a cluster.
#   -e backup=DIRECTORY   from a backup of backup.yaml
#   -e snapshot=latest    from an etcd snapshot on a server or in S3: the latest one, or a name that snapshots.yaml lists
#   -e from=SERVER        from the data of this server, if too few servers remain for a majority
# List permanently lost servers: -e lost=a,b. If the cluster still works, confirm with its name (cluster_context):
# -e confirm=NAME. After an interruption, the same command continues.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Query the servers
  hosts: &servers >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim()).map(host => '!' + host.trim())].join(':') %>
  become: true
  gather_facts: true

- name: Check that the restore is possible
  hosts: *servers
  become: true
  any_errors_fatal: true
  roles: [k3s_restore]

- name: Stop the agents
  hosts: <%= k3s_agents %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]

- name: Stop the servers
  hosts: *servers
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: stop.yaml }

- name: Restore the data on one server
  hosts: *servers
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: data.yaml }

- name: Join the other servers, one at a time
  hosts: *servers
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: join.yaml }

- name: Start the agents
  hosts: <%= k3s_agents %>
  become: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: agent.yaml }

- name: Finish the restore
  hosts: *servers
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: finished.yaml }
