k3s_scale_pool: null
k3s_scale_replicas: null
k3s_scale_prune: false
k3s_scale_old: []
