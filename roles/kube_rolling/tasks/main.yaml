- name: Check that the plan has this node's change
  import_tasks: turn.yaml

- name: Name the step
  set_fact: { tsplay_step: <%= kubeStepName(kube_turn) %> }
  when: kube_turn.action !== 'none'

- name: Check the servers that have changed before
  include_tasks: controllers/before-turn.yaml
  when: kube_tracks_controllers && kube_unproven_servers.length > 0

- name: Change the node
  block:
    # Before the first write, so that a refusal leaves nothing on the host.
    - name: Check the free space and the quorum
      include_tasks: may-stop.yaml
      when: kube_turn.stops !== null

    - name: Save the files for a rollback
      include_tasks: save.yaml
      when: kube_saves

    - name: Run the first hook, and cordon or drain the node
      include_tasks: vacate.yaml
      when: kube_turn.stops !== null

    - name: Record that the controllers change
      include_tasks: controllers/begin.yaml
      when: kube_tracks_controllers && (kube_controllers.length > 0 || kube_unproven_servers.includes(inventory_hostname))

    - name: Apply the change, and wait for the node
      block:
        - name: Apply the change
          import_role: { name: <%= kube_apply.role %>, tasks_from: <%= kube_apply.tasks %> }

        - name: Wait until the node is Ready
          import_tasks: wait.yaml
      rescue:
        - name: Undo the change, and report the failure
          import_role: { name: <%= kube_undo.role %>, tasks_from: <%= kube_undo.tasks %> }

    - name: Record the files that the controllers must prove
      kube_unproven: { dir: <%= kube_paths.config %>, state: changed, since: <%= kube_since %> }
      changed_when: false
      when: kube_tracks_controllers && vars.kube_awaits_proof === true

    - name: Delete the saved files
      include_tasks: discard.yaml
      when: kube_saves

    - name: Mark the reasons to restart as handled
      set_fact: { kube_restart_reasons: "<%= kubeHandledReasons(hostvars[inventory_hostname]) %>", kube_turn_has_failed: false }
  always:
    # The uncordon comes last, because the API may work only after a rollback of all servers.
    - block:
        - name: Check the other changed servers
          include_tasks: controllers/after-failure.yaml
          when: kube_tracks_controllers && vars.kube_turn_has_failed === true && kube_unproven_servers.length > 0
      always:
        # With kube_drained_before, cgroup_driver has drained the node after the survey.
        - name: Uncordon the node
          include_role: { name: kube_node, tasks_from: uncordon }
          vars: { kube_other_api_host: <%= kube_turn.api_host %> }
          when: kube_turn.uncordon || (kube_is_node && vars.kube_drained_before === true)

# The shipped playbooks have a play for this, after the last server.
- name: Wait for the controllers
  include_tasks: controllers.yaml
  when: kube_tracks_controllers && kube_phase === null && vars.kube_awaits_proof === true

- name: Run the second hook
  include_role: { name: kube_node, tasks_from: after }
  vars: { cluster_node_action: <%= kube_turn.hook %> }
  when: cluster_after_node !== null && kube_turn.hook !== null

# The hook comes first, because it may provide what the pods need.
- name: Wait for the workloads
  include_role: { name: kube_node, tasks_from: await-workloads }
  vars: { kube_other_api_host: <%= kube_turn.api_host %> }
  when: vars.kube_vacated?.expected !== undefined
