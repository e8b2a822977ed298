cluster_scale_pool: null
cluster_scale_replicas: null
cluster_scale_prune: false
cluster_scale_old: []
