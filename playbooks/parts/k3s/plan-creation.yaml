# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the hosts, the release and the settings of a new cluster. It changes nothing.
  tsplay_version: 0.10.0-dev

- name: Check the new cluster
  hosts: <%= k3s_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - include_role: { name: k3s_service, tasks_from: binary/files }
      when: airgap_dir !== null && k3s_version !== null
  roles: [preflight, k3s_upgrade]
