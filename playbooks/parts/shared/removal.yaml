# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the planned nodes, and stops the run if one stays. scale.yaml joins hosts between these steps.
  tsplay_version: 0.9.0-dev

- import_playbook: leave.yaml

- import_playbook: ../<%= kube_distribution %>/routes.yaml

- name: Check the removal
  hosts: <%= kube_removers %>
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: check-removed }
