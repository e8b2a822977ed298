# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Ends a run that has drained or rebooted nodes with the workloads that were available before, and are not now.
  tsplay_version: 0.10.0-dev

- name: Check the workloads
  hosts: "<%= ansible_check_mode ? [] : kubeWatch(kube_members, hostvars).hosts %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - include_role: { name: kube_node, tasks_from: check-workloads }
