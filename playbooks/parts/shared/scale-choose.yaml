# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Chooses the hosts that join and leave, and groups them.
  tsplay_version: 0.9.0-dev

- name: Plan the change
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # surplusHosts in lib/membership/pool-sizes.ts picks those that leave.
    - name: Choose the hosts that join and leave
      import_role: { name: kube_remove, tasks_from: scale }

    - import_role: { name: kube_cluster, tasks_from: ownership/require }
      when: "['join', 'stay', 'leave'].includes(kube_scale.action[inventory_hostname])"

    - import_role: { name: kube_remove, tasks_from: plan }
      vars: { cluster_remove_names: <%= kube_scale_removals %> }

    - import_role: { name: kube_remove, tasks_from: group-hosts }
