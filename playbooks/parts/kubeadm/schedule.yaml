# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Schedules the backups on the servers that the run may change.
  tsplay_version: 0.10.0-dev

- name: Schedule the backups
  hosts: <%= kubeadm_servers.filter(host => kube_operation.changes === 'all' || kube_joining.includes(host)) %>
  become: true
  gather_facts: false
  roles: [kubeadm_cluster]
  tasks:
    - include_role: { name: kubeadm_backup, tasks_from: schedule }
