# Internal: the playbooks and the tasks set these.
kube_phase: null
kube_cluster_info: null
kube_assumed_gone: []
