# Brings a cluster back: -e backup=FOLDER (backup.yaml made it), or, where too few servers are left for a majority and there
# is no backup, -e from=SERVER: the cluster goes on with the data of that one. Servers that are gone for good: -e lost=a,b.
# Where the cluster still works, -e confirm=NAME (cluster_context) says that it is meant. Cut off, the same command goes on.
- name: Who answers
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  gather_facts: true

- name: Can it be done
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  any_errors_fatal: true
  roles: [k3s_restore]

- name: Stop the agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]

- name: Stop the servers
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: stop
      include_role: { name: k3s_restore, tasks_from: stop.yaml }

- name: The first server
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: the data
      include_role: { name: k3s_restore, tasks_from: data.yaml }

- name: The other servers, one at a time
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: join
      include_role: { name: k3s_restore, tasks_from: join.yaml }

- name: The agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  roles: [k3s_health]
  tasks:
    - name: start
      include_role: { name: k3s_restore, tasks_from: agent.yaml }

- name: The end of the restore
  hosts: >-
    <%= [vars.server_group ?? 'server', ...String(vars.lost ?? '').split(',').filter(host => host.trim() !== '')
      .map(host => '!' + host.trim())].join(':') %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: finish
      include_role: { name: k3s_restore, tasks_from: finished.yaml }
