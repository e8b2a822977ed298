# This host's node if it is being removed, otherwise null.
kube_leaving_node: <%= kube_removal.leave.find(node => node.host === inventory_hostname) ?? null %>

kube_leaving_host_reachable: <%= kube_leaving_node !== null && vars.kube_leaving_facts?.unreachable !== true %>
# A host that could not be read was matched by its name or address, and may be another machine.
kube_leaving_host_known: <%= kube_leaving_host_reachable && vars.kube_owner?.state !== 'unreachable' %>

kube_members_were_healthy: <%= kubeMembersAreHealthy(kube_removal, kube_state) %>
kube_holds_server: <%= kubeHoldsServer(kube_leaving_node, kube_removal, kube_state) %>

# kube_node/functions/drain.ts chooses the options of each drain.
kube_removal_drains: >-
  <%= kubeRemovalDrains({ kube_removal, kube_state, hostvars, kube_drain, cluster_drain_timeout }) %>
kube_removal_cordons: <%= kubeRemovalCordons(kube_removal, kube_removal_drains) %>
# The names of the PVs that the plan moves.
kube_moving_volumes: <%= (vars.kube_volume_moves?.plan?.moves ?? []).flatMap(move => move.volumes) %>
kube_passes_drain: <%= cluster_remove_force || toBool(vars.cluster_force_drain ?? false) %>
kube_failed_drains: <%= kubeFailedDrains(vars.kube_drained, kube_passes_drain, vars.kube_undrained_readiness) %>
kube_not_drained: <%= kube_failed_drains.names %>
kube_drained_nodes: <%= kube_removal.leave.filter(node => !kube_not_drained.includes(node.name)) %>
kube_removal_outcome: <%= kubeRemovalOutcome(kube_removal.leave, kube_removal_cordons.own, vars.kube_removed, ansible_check_mode) %>
kube_has_left: <%= kube_removal_outcome.names.includes(kube_leaving_node?.name) %>

# The cluster's hosts after the change. Includes agentless servers, since the API may not list one that is down.
kube_node_hosts: <%= kubeNodeHosts({ groups, server_group, kube_agents, kube_removed_nodes, hostvars, kube_removal }) %>

kube_former_names: <%= (vars.kube_former_hosts ?? []).map(host => host.name) %>
