# Stops k3s on agents, then on servers; pods go on running unless -e kill=true ends them. start.yaml starts it again.
- name: Agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]

- name: Servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]
