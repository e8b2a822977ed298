# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Gives the servers the address api_vip, before any node needs it.
  tsplay_version: 0.10.0-dev

- name: Set up the virtual API address
  hosts: <%= kube_balancers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: api_vip }
