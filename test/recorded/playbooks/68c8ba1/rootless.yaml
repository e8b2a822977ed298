# A k3s server without root, as a service of a user. Experimental, as it is in k3s: one host, control groups of version 2.
#   tsplay -i inventory.yaml rootless.yaml -e k3s_rootless_user=debian
- name: k3s without root
  hosts: <%= vars.server_group ?? 'server' %>
  become: true
  gather_facts: true
  roles: [k3s_rootless]
