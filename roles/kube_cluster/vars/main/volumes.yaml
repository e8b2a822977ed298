kube_discards: <%= kubeDiscards(vars.discard_volumes, vars.discard_claims) %>
# The hosts that join in this run.
kube_successor_hosts: <%= [...kube_joining, ...kubeJoinsOf(vars.kube_earlier_plans ?? [])] %>
# The arguments of the modules that work on the volumes of other nodes, without `sites`. A move always waits for its pods.
kube_volume_access:
  distribution: <%= kube_distribution %>
  wait: <%= Number(cluster_workload_timeout) || 300 * cluster_timeout_factor %>
  kubectl: <%= kube_kubectl %>
  timeout: <%= 60 * cluster_timeout_factor %>
