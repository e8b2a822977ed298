# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Removes the nodes that work and must stay until the joins are over, unless a host has failed.
  tsplay_version: 0.10.0-dev

- name: Find the hosts of the nodes that leave
  hosts: "<%= kube_operation.removes === 'old' ? [] : kube_hosts %>"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: End if no node is left to remove
      when: kube_membership.departed.length + kubeLastNames(kube_membership).length === 0
      block:
        - name: Skip the next plays
          group_by: { key: kube_keeps }
          run_once: true
          when: kube_operation.removes === 'surplus'

        - meta: end_play

    - name: Keep the nodes after a failure
      when: "!kube_no_host_failed"
      block:
        - name: Add a warning
          kube_plan_extras: { code: node-kept, warnings: ['a host has failed, so no node leaves: repeat the command'] }
          run_once: true

        - name: Skip the next plays
          group_by: { key: kube_keeps }
          run_once: true

        - meta: end_play

    - when: kube_operation.removes === 'departed'
      block:
        - import_role: { name: kube_plan, tasks_from: keep }

        - import_role: { name: kube_remove, tasks_from: recall }

    # Only the joining hosts have the plan of the joins. It includes the first removals.
    - name: Keep the plan so far, and assume its removals in check mode
      set_fact:
        kube_earlier_plans: ["<%= hostvars[kube_joining[0]].kube_join_plan %>"]
        kube_assumed_gone: "<%= ansible_check_mode ? (vars.kube_removed_nodes ?? []).map(node => node.name) : [] %>"
      run_once: true
      when: kube_operation.removes === 'surplus'

    - name: Select the next plays
      group_by: { key: kube_removes }
      run_once: true

- name: Plan the last removals
  hosts: &hosts "<%= groups.kube_keeps ? [] : kube_removers %>"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars: { kube_configures: false }
  tasks:
    - import_role: { name: kube_cluster, tasks_from: survey }
      when: kube_operation.removes === 'departed'

    # Fails unless all successors have joined.
    - import_role: { name: kube_plan, tasks_from: members/choose }
      when: kube_operation.removes === 'old'

    - import_role: { name: kube_remove, tasks_from: identify }

    - name: Name the hosts that are not wiped
      kube_plan_extras: { code: not-wiped, warnings: <%= kube_last_removal.warnings %> }
      run_once: true
      when: kube_last_removal.warnings.length > 0

    - import_role: { name: kube_remove, tasks_from: plan }
      vars:
        cluster_remove_names: <%= kube_last_removal.names %>
        kube_remove_hosts: <%= kube_last_removal.hosts %>
        kube_remove_before_joins: <%= ansible_check_mode %>

    - import_role: { name: kube_remove, tasks_from: record }
      vars: { kube_leaving_state: present }

    - import_role: { name: kube_remove, tasks_from: group-hosts }

    # Looks again, because the first removal has wiped the leftovers.
    - import_role: { name: kube_remove, tasks_from: find-leftovers }
      when: kube_operation.removes !== 'departed'

- import_playbook: remove.yaml
  when: "!groups.kube_keeps"

- name: Finish the removals
  hosts: *hosts
  become: true
  gather_facts: false
  tasks:
    - import_role: { name: kube_remove, tasks_from: record }
      vars: { kube_leaving_state: absent }
      when: kube_no_host_failed
