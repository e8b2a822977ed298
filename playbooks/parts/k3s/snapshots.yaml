# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Lists the etcd snapshots and the SQLite copies.
  tsplay_version: 0.10.0-dev

- name: Snapshots
  hosts: <%= kubeListedHosts(k3s_servers, hostvars) %>
  become: true
  roles: [k3s_cluster]
  tasks:
    - include_role: { name: k3s_restore, tasks_from: list.yaml }
