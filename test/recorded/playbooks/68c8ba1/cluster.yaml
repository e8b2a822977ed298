# Makes the cluster of an inventory, or brings it to what the inventory says: another release, another configuration.
# A second run changes nothing; one that was cut is taken up where it ended.
- name: Prepare every node
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  any_errors_fatal: true
  roles: [preflight, k3s_upgrade, node_prep, container_runtime, cgroup_driver, firewall, k3s_binary]

- import_playbook: rollout.yaml
