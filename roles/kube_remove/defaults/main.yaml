k3s_remove_names: []
k3s_remove_force: false
k3s_drain_timeout: null
k3s_member_timeout: 120
k3s_successor_timeout: 300

# Set during a run.
kube_removal: { api_host: null, leave: [], nodes: [], answering: [], stop_first: true }
kube_removed_nodes: []
kube_not_removed: []
# Nodes that must be Ready while others leave.
kube_remove_successors: []
