# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Resets nodes, and joins them again. Each removal and each join is a pass, which reads the cluster again.
  tsplay_version: 0.10.0-dev
  configures: true

- name: Begin with the check
  hosts: <%= kube_hosts %>
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - name: Ask for the check
      set_fact: { tsplay_passes: [{ name: check }] }

- import_playbook: check-joins.yaml

- import_playbook: wipe.yaml

- import_playbook: join.yaml
