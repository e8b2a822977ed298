# Shows the plan again, with what kube_plan_extras has added.
- import_tasks: main.yaml
  when: ansible_check_mode && vars.kube_plan?.batches !== undefined
