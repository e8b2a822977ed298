# Stops k3s on agents, then on servers. Pods keep running; -e kill=true stops them, too. start.yaml starts k3s again.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- import_playbook: kubeadm/unsupported.yaml

- import_playbook: pools.yaml

- name: Stop the agents
  hosts: <%= k3s_agents %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]

- name: Stop the servers
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_facts: true
  roles: [{ role: k3s_power, power: stopped }]
