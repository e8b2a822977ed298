# Lists the etcd snapshots of k3s on the servers and, if a server answers, in S3.
# restore.yaml -e snapshot=NAME restores one.
# yaml-language-server: $schema=.schemas/playbook.schema.json
- name: Snapshots
  hosts: <%= server_group %>
  become: true
  gather_facts: true
  roles: [k3s_health]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: list.yaml }
