k3s_remove_names: []
k3s_remove_force: false
k3s_drain_timeout: null
k3s_member_timeout: 120

# Set during a run.
k3s_removal: { api_host: null, leave: [], nodes: [], answering: [], stop_first: true }
k3s_removed_nodes: []
k3s_not_removed: []
