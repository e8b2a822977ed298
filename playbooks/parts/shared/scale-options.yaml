# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks the pool and its size.
  tsplay_version: 0.9.0-dev

- name: Check the options
  hosts: <%= kube_hosts %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: scale/check-pool }
