# Shows the status of the cluster, and its differences from the inventory. Changes nothing.
#   -e status_file=FILE   also write the status as JSON
#   -e strict=true        fail if there is a problem
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Show the status
  hosts: <%= [vars.server_group ?? 'server', ...groups[vars.agent_group ?? 'agent'] ?? []] %>
  become: true
  gather_facts: true
  gather_subset: [min]
  roles: [k3s_status]
