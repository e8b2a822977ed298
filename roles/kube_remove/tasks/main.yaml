- import_tasks: query-nodes.yaml
- import_tasks: plan.yaml
  vars: { kube_remove_wipes: false }
- import_tasks: remove-nodes.yaml
- import_tasks: check-removed.yaml
