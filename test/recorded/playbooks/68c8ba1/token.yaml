# Gives the cluster another server token: -e new_token_file=FILE, or one that k3s makes. Then every server that is told the
# old one is given the new one and restarted, one by one, and then the agents in batches (-e batch=N, or 25%).
# Snapshots from before need the token from before: servers keep it as server/token-until-TIME.
- name: The token
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  roles: [k3s_token]

- name: Servers, one at a time
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: the new token
      include_role: { name: k3s_token, tasks_from: node.yaml }

- name: Agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  serial: <%= vars.batch ?? '25%' %>
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: the new token
      include_role: { name: k3s_token, tasks_from: node.yaml }

- name: The end of the rotation
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: finish
      include_role: { name: k3s_token, tasks_from: finished.yaml }
