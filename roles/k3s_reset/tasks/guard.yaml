- import_tasks: switches.yaml

# The callers set run_once, but each host must be read.
- import_role: { name: kube_remove, tasks_from: reset }
  vars: { kube_reset_force: <%= k3s_reset_force %> }
  run_once: false
