cluster_skip_unreachable: false

# Internal: the playbooks set these.
kube_skip_misses: null
kube_skip_lockout: null
kube_skip_except: []
kube_skip_sizes: []
