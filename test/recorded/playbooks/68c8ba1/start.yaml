# Starts k3s on all servers at once, since etcd wants a majority of them before the first one is up, then on agents.
- name: Servers
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: started }]

- name: Which of them answer
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  roles: [k3s_health]

- name: Agents
  hosts: <%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: started }]
