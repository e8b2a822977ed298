# Shows when the certificates of each node end; -e min_days=30 fails where one ends sooner.
# -e rotate=true makes new keys and certificates, one server at a time, then the agents in batches (-e batch=N, or 25%).
# -e ca_dir=FOLDER takes new CAs from the controller.
- name: Certificates
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [k3s_certificates]
  tasks:
    - name: show them
      include_role: { name: k3s_certificates, tasks_from: table.yaml }
      when: "!toBool(vars.rotate ?? false) && ca_dir === null"

- name: New CAs
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: vars.ca_dir === undefined || vars.ca_dir === null
  roles: [k3s_health]
  tasks:
    - name: take them
      include_role: { name: k3s_certificates, tasks_from: authority.yaml }

- name: Servers take the new CAs, one at a time
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: vars.ca_dir === undefined || vars.ca_dir === null
  roles: [k3s_health]
  tasks:
    - name: take them
      include_role: { name: k3s_certificates, tasks_from: taken.yaml }

- name: Agents take the new CAs
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  serial: <%= vars.batch ?? '25%' %>
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: vars.ca_dir === undefined || vars.ca_dir === null
  roles: [k3s_health]
  tasks:
    - name: take them
      include_role: { name: k3s_certificates, tasks_from: taken.yaml }

- name: New certificates for servers, one at a time
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: "!toBool(vars.rotate ?? false)"
  roles: [k3s_health]
  tasks:
    - name: rotate
      include_role: { name: k3s_certificates, tasks_from: rotated.yaml }

- name: New certificates for agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  serial: <%= vars.batch ?? '25%' %>
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: "!toBool(vars.rotate ?? false)"
  roles: [k3s_health]
  tasks:
    - name: rotate
      include_role: { name: k3s_certificates, tasks_from: rotated.yaml }

- name: The end of the rotation
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  any_errors_fatal: true
  pre_tasks:
    - meta: end_play
      when: "!toBool(vars.rotate ?? false)"
  roles: [k3s_health]
  tasks:
    - name: finish
      include_role: { name: k3s_certificates, tasks_from: finished.yaml }
