# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Chooses the hosts that join and leave, groups them, and plans the removals that come before the joins.
  tsplay_version: 0.10.0-dev

- name: Choose the hosts that join and leave
  hosts: <%= kube_hosts %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_plan, tasks_from: members }

    - import_role: { name: kube_cluster, tasks_from: ownership/require }
      when: "[...kube_membership.join, ...kube_membership.stay, ...kube_membership.leave].includes(inventory_hostname)"

    - include_role: { name: kube_remove, tasks_from: recall }
      when: [kube_operation.removes === 'departed', groups.kube_hands_over !== undefined]

    - name: Refuse now what would stop the removals after the joins
      when:
        - "['old', 'surplus'].includes(kube_operation.removes)"
        - kube_operation.removes === 'old' || kubeLastNames(kube_membership).length > 0
      block:
        - import_role: { name: kube_remove, tasks_from: plan }
          vars: { cluster_remove_names: "<%= [...kube_membership.first, ...kubeLastNames(kube_membership)] %>", kube_remove_before_joins: true }

        - import_role: { name: kube_remove, tasks_from: check-host }
          when: kube_leaving_node !== null

- name: Prepare the working nodes that leave
  hosts: "<%= groups.kube_hands_over ? kube_hosts : [] %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles: [kube_cluster]
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }
      when: kube_operation.removes === 'departed'

    - import_role: { name: kube_remove, tasks_from: handover }
      when: kube_operation.removes === 'departed'

- name: Plan the first removals
  hosts: <%= kube_removers %>
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: { name: kube_remove, tasks_from: plan }
      vars:
        cluster_remove_names: <%= kube_membership.first %>
        kube_remove_before_joins: <%= kube_operation.removes === 'departed' %>

    - name: Check that the limit includes the hosts to remove
      fail:
        code: limit
        msg: "--limit excludes <%= kube_excluded.map(node => node.host).join(', ') %>, so it would join again. Nothing was changed"
        remedies:
          - { text: Run it without --limit, repeat: true, limit: null }
      run_once: true
      vars:
        kube_excluded: <%= kube_removal.leave.filter(node => node.ready && node.host !== null && !ansible_play_hosts_all.includes(node.host)) %>
      when: kube_excluded.length > 0

    - import_role: { name: kube_plan, tasks_from: keep }
      when: kube_operation.removes === 'departed'

    - import_role: { name: kube_remove, tasks_from: record }
      vars: { kube_leaving_state: present }
      when: kube_operation.removes === 'departed'

    - import_role: { name: kube_remove, tasks_from: group-hosts }

    - import_role: { name: kube_cluster, tasks_from: ownership/require }
      when: kube_staying.includes(inventory_hostname)
