# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Adds a warning to the plan if certificates expire soon.
  tsplay_version: 0.10.0-dev

- name: Check the certificates
  hosts: "<%= ansible_check_mode ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_cluster, tasks_from: expiry }
