# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the inventory before any host is contacted.
  tsplay_version: 0.10.0-dev

- name: Check the inventory
  hosts: <%= k3s_hosts %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: k3s_cluster, tasks_from: check-inventory }

    - import_role: { name: k3s_service, tasks_from: binary/offered }
      vars: { k3s_release_asked: <%= k3s_version %> }
      when: airgap_dir !== null && k3s_version !== null
