# Reboots the servers one at a time, each when all others vote, then the agents in batches (-e batch=N, or 25%).
# -e drain=true moves the pods away before. --limit HOST reboots one. Cut off or failed, the same command goes on with the
# hosts that are left. -e min_uptime=3600 leaves hosts alone that came back in the last hour.
- name: Is the cluster well
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [k3s_health]

- name: Servers, one at a time
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  serial: 1
  any_errors_fatal: true
  roles: [{ role: k3s_power, power: rebooted }]

- name: Agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  serial: <%= vars.batch ?? '25%' %>
  any_errors_fatal: true
  roles: [{ role: k3s_power, power: rebooted }]

- name: The end
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  any_errors_fatal: true
  roles: [k3s_health]
  tasks:
    - name: finish
      include_role: { name: k3s_power, tasks_from: rebooted-all.yaml }
