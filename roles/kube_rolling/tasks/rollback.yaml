# For the tasks of kube_undo. Restores kube_checkpoint, runs the tasks of kube_resume, and sets kube_failure and kube_rollback.
- name: Keep the failure
  set_fact: { kube_failure: <%= ansible_failed_result %>, kube_rollback: "<%= kube_saves && !cluster_rollback ? 'kept' : 'none' %>" }

- name: Restore the previous files
  kube_checkpoint: { dir: <%= kube_paths.config %>, part: <%= kube_checkpoint.part %>, state: restored }
  when: kube_saves && cluster_rollback
  register: kube_restored

- name: Start the node with its previous files
  when: kube_restored.paths?.length > 0
  block:
    - name: Restart the container runtime
      service: { name: <%= item %>, state: restarted }
      loop: <%= kubeRestoredRuntimes(kube_restored.paths ?? [], kube_distribution) %>

    - include_role: { name: <%= kube_resume.role %>, tasks_from: <%= kube_resume.tasks %> }

    - import_tasks: discard.yaml

    - name: Record the rollback
      set_fact: { kube_rollback: done }
  rescue:
    - name: Record that the rollback has failed
      set_fact: { kube_rollback: { error: <%= ansible_failed_result.msg %> } }

# A host records the other changes only after their wait.
- include_role: { name: kube_plan, tasks_from: checks/failed }
  vars: { kube_failed_check: ready }
  when:
    # A task may fail before the host has a turn.
    - (vars.kube_planned_turn ?? vars.kube_own_turn) !== undefined
    - kube_rollback !== 'done' && kube_turn.change.keepsKubelet === true && kube_turn.wait !== null && !ansible_check_mode
