- import_tasks: turn.yaml

- name: Name the step
  set_fact: { tsplay_step: <%= kubeStepName(kube_turn) %> }
  when: kube_turn.action !== 'none'

- include_tasks: save.yaml
  when: kube_saves

- name: Change the node
  block:
    - include_tasks: vacate.yaml
      when: kube_turn.stops !== null

    - name: Apply the change, and wait for the node
      block:
        - import_role: { name: <%= kube_apply.role %>, tasks_from: <%= kube_apply.tasks %> }

        - import_tasks: wait.yaml
      rescue:
        - import_role: { name: <%= kube_undo.role %>, tasks_from: <%= kube_undo.tasks %> }

    - include_tasks: discard.yaml
      when: kube_saves

    - name: Mark the reasons to restart as handled
      set_fact: { kube_restart_reasons: "<%= kubeHandledReasons(hostvars[inventory_hostname]) %>" }
  always:
    # With kube_drained_before, cgroup_driver has drained the node after the survey.
    - include_role: { name: kube_node, tasks_from: uncordon }
      vars: { kube_other_api_host: <%= kube_turn.api_host %> }
      when: kube_turn.uncordon || (kube_is_node && vars.kube_drained_before === true)

- include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: <%= kube_turn.hook %> }
  when: cluster_after_node !== null && kube_turn.hook !== null
