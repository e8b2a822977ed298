# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Checks and plans the hosts that join.
  tsplay_version: 0.10.0-dev

- name: Check the release and settings of the joining hosts
  hosts: <%= kube_checked_nodes.filter(host => k3s_nodes.includes(host)) %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - meta: end_host
      when: "!kube_joining.includes(inventory_hostname)"
  roles:
    - role: k3s_upgrade
      vars:
        k3s_leading_server: <%= kube_membership.api_host %>
        k3s_upgrade_hosts: <%= kube_joining.filter(host => ansible_play_hosts.includes(host)) %>
  tasks:
    - import_role: { name: kube_plan, tasks_from: joins }
      vars: { kube_joins: "<%= k3sJoinPhases(kube_spec, kube_state, kube_joining, hostvars) %>" }
