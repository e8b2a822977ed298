k3s_remove_names: []
k3s_remove_force: false
k3s_drain_timeout: null
k3s_member_timeout: 120

# Set during a run.
kube_removal: { api_host: null, leave: [], nodes: [], answering: [], stop_first: true }
kube_removed_nodes: []
kube_not_removed: []
