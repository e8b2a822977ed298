# The arguments of kube_membership that the command line and the inventory give.
kube_membership_request:
  removes: <%= vars.kube_operation.removes %>
  reset: <%= vars.kube_operation.reset ?? null %>
  rejoins: <%= toBool(vars.cluster_reset_rejoin ?? false) %>
  names: <%= vars.kube_requested_names ?? [] %>
  old: <%= cluster_scale_old %>
  pool: <%= cluster_scale_pool %>
  replicas: <%= cluster_scale_replicas %>
  prune: <%= cluster_scale_prune %>
  sizes: <%= kube_declared_sizes %>
  groups: <%= groups %>
  server_group: <%= server_group %>
  agent_group: <%= agent_group %>

kube_blocking_nodes: <%= kubeBlockingNodes(kubeAssessment(kube_spec, kube_state)) %>

kube_may_have_spares: <%= kubeMayHaveSpares(kube_distribution, kube_servers, kube_agents, hostvars) %>
