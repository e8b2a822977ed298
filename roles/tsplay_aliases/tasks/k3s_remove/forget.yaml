# The callers set run_once, but k3s must stop on each host that leaves.
- import_tasks: remove-nodes.yaml
  run_once: false

- name: Set the legacy result variables
  set_fact: { k3s_left: <%= kube_removed_nodes %>, k3s_kept: <%= kube_not_removed %> }
