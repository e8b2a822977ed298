# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Prepares the hosts that join, and finds what former nodes have left.
  tsplay_version: 0.9.0-dev

- name: Prepare the joining hosts
  hosts: <%= kube_joining %>
  become: true
  gather_facts: false
  roles: [node_prep, container_runtime, cgroup_driver]

- name: Find leftovers on former nodes
  hosts: <%= kube_former_nodes %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: scale/find-leftovers }
