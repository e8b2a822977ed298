cluster_manifests: null
cluster_charts: null
k3s_traefik_values: null
cluster_namespaces: null
cluster_addons_timeout: <%= 60 * cluster_timeout_factor %>

k3s_network_policy_log: false

k3s_etcdctl_version: null
k3s_etcdctl_mirror: https://github.com/etcd-io/etcd/releases/download
k3s_etcdctl_dir: null
