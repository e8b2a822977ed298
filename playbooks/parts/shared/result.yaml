# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Completes the plan, and shows what still differs from the inventory.
  tsplay_version: 0.10.0-dev

- name: Show the result
  hosts: "<%= kube_operation.removes === 'departed' ? kube_hosts : [] %>"
  gather_facts: false
  tasks:
    - import_role: { name: kube_plan, tasks_from: update }

    # A step need not have a task that changes something in check mode.
    - name: Report the steps as a change
      vars: { tsplay_topic: step }
      assert: { that: 'true', quiet: true }
      changed_when: true
      run_once: true
      when: ansible_check_mode && kubeHasSteps(kube_plan)

    - name: Show what still differs from the inventory
      set_summary: { title: Warnings, lines: <%= kube_remaining %> }
      vars: { kube_remaining: <%= kube_plan_extras.flatMap(extras => extras.warnings) %> }
      when: "!ansible_check_mode && kube_remaining.length > 0"

- name: Show the plan
  hosts: "<%= kube_operation.changes === 'none' && ansible_check_mode ? kube_hosts : [] %>"
  gather_facts: false
  roles: [kube_cluster]
  tasks:
    - import_role: { name: kube_plan, tasks_from: make }
      vars: { kube_request: { batch: 0, phases: ["<%= kubeMarksPhase(kube_spec, kube_state, ansible_play_hosts) %>"] } }
      when: kube_operation.changes === 'none'
