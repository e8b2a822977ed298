cluster_scale_pool: null
cluster_scale_replicas: null
cluster_scale_prune: false
cluster_scale_old: []

# Internal: the callers of decide.yaml and make.yaml set these. They are arguments of the module kube_plan.
kube_request: { phases: [] }
kube_plan_stage: first
kube_plan_extras: []
