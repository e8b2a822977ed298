# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Translates an inventory of kubespray, and reports a missing group of servers.
  tsplay_version: 0.9.0-dev
  checks: [kubeInventoryFindings]

- name: Read the kubespray inventory
  hosts: "<%= kubeadmKubesprayHosts({ groups, hostvars, server_group: vars.server_group }) %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - include_role: { name: kubeadm_kubespray }
