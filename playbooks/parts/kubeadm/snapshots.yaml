# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Lists the scheduled backups.
  tsplay_version: 0.10.0-dev

- name: Snapshots
  hosts: <%= kubeListedHosts(kubeadm_servers, hostvars) %>
  become: true
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: list }
