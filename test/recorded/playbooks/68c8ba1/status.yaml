# How the cluster is, and where it differs from the inventory. Nothing is changed. -e status_file=FILE writes it as JSON;
# -e strict=true fails where something is wrong.
- name: Status
  hosts: <%= vars.server_group ?? 'server' %>:<%= vars.agent_group ?? 'agent' %>
  become: true
  gather_facts: true
  gather_subset: [min]
  roles: [k3s_status]
