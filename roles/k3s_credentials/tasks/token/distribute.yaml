# A failed restart stops the run. Every node must be able to start after that, and the user needs the new token for a repair.
- name: Distribute the new token
  when: k3s_token_needs_rotation && !ansible_check_mode
  block:
    - import_tasks: write.yaml

    # finished.yaml tries again, and fails then.
    - import_tasks: save.yaml
      ignore_errors: true
