# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Restores volumes in a running cluster.
  tsplay_version: 0.10.0-dev

- import_playbook: ../shared/survey.yaml
  vars: { kube_configures: false, kube_refuses: none }

- import_playbook: ../shared/moves.yaml

- name: Restore the volumes
  hosts: <%= kubeReadHosts(kube_servers, hostvars).slice(0, 1) %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_backup, tasks_from: volumes/restore }
