# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Reports the nodes, and fails if one has not left.
  tsplay_version: 0.9.0-dev

- name: Show the result
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: query-nodes }
    - import_role: { name: kube_remove, tasks_from: scale/report }
    - import_role: { name: kube_remove, tasks_from: check-removed }
