cluster_manifests: null
cluster_charts: null
k3s_traefik_values: null
cluster_namespaces: null
cluster_allow_unenforced_policies: false
cluster_addons_timeout: <%= 60 * cluster_timeout_factor %>
cluster_addons_wait: false
cluster_addons_wait_timeout: <%= 300 * cluster_timeout_factor %>

k3s_network_policy_log: false

k3s_etcdctl_version: null
k3s_etcdctl_mirror: https://github.com/etcd-io/etcd/releases/download
k3s_etcdctl_dir: null

# Internal: the callers set these. Arguments of the module helm, if the Helm of a server installs the charts.
k3s_addons_helm: null
k3s_addons_has_helm: true
# Whether to delete objects although no variable requests any.
k3s_addons_prunes: true

cluster_dns_nodes_per_replica: null
cluster_dns_timeout: <%= 300 * cluster_timeout_factor %>

# Internal: the callers set it.
kube_traefik_applies: true
