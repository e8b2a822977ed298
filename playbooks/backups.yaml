# yaml-language-server: $schema=.schemas/playbook.schema.json
- description: |
    Lists the backups on this machine.
    It contacts no host. tsplay restore BACKUP restores one.
  tsplay_version: 0.10.0-dev
  listed: { Back up and restore: 31 }
  options:
    backup_dir: { from: parts/options.yaml }
  result: true
  possible_values:
    kube_distribution: <%= kubeDistributions({ groups, hostvars }) %>

- import_playbook: parts/shared/kubespray.yaml

- name: List the backups
  hosts: <%= kube_servers %>
  gather_facts: false
  tasks:
    - import_role: { name: kube_backup, tasks_from: list }
