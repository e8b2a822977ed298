# Changes the token of the servers: to the token in -e new_token_file=FILE, or to a generated one. Every server that uses the
# old token gets the new one and restarts, one at a time, and then the agents in batches (-e batch=N or 25%).
# Earlier snapshots need the old token: servers keep it in server/token-until-TIME.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/unsupported.yaml

- import_playbook: all-servers.yaml

- import_playbook: pools.yaml

- name: Change the token
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  roles: [k3s_token]

- name: Restart the servers with the new token, one at a time
  hosts: <%= k3s_server_hosts %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_token, tasks_from: node.yaml }

- name: Restart the agents with the new token
  hosts: <%= k3s_agents %>
  become: true
  gather_facts: true
  serial: <%= vars.batch ?? '25%' %>
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_token, tasks_from: node.yaml }

- name: Finish the token change
  hosts: <%= k3s_server_hosts %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_token, tasks_from: finished.yaml }
