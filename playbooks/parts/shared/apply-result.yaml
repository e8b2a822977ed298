# yaml-language-server: $schema=../../.schemas/playbook.schema.json
- part: Completes the plan of apply.yaml, and shows what still differs from the inventory.
  tsplay_version: 0.9.0-dev

- name: Show the result
  hosts: <%= kube_hosts %>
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
