# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Copies a snapshot and the configuration to your machine.
  tsplay_version: 0.10.0-dev

- import_playbook: any-server.yaml

- name: Back up the cluster
  hosts: <%= k3s_server_hosts %>
  become: true
  gather_timeout: <%= cluster_facts_timeout %>
  roles: [k3s_backup]
