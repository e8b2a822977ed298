cluster_remove_names: []
cluster_remove_force: false
cluster_drain_timeout: null
cluster_member_timeout: <%= 120 * cluster_timeout_factor %>
cluster_not_ready_timeout: <%= 90 * cluster_timeout_factor %>
cluster_successor_timeout: <%= 300 * cluster_timeout_factor %>

# Internal: the tasks set these during a run.
kube_removal: { api_host: null, leave: [], nodes: [], answering: [], stop_first: true }
kube_removed_nodes: []
kube_join_phases: []
kube_remove_wipes: true
kube_remove_hosts: <%= kube_inventory_hosts %>
kube_remove_before_joins: false
kube_not_removed: []
# Nodes that must be Ready while others leave.
kube_remove_successors: []
