cluster_manifests: null
cluster_charts: null
k3s_traefik_values: null
cluster_namespaces: null
cluster_addons_timeout: <%= 60 * cluster_timeout_factor %>

k3s_network_policy_log: false

k3s_etcdctl_version: null
k3s_etcdctl_mirror: https://github.com/etcd-io/etcd/releases/download
k3s_etcdctl_dir: null

# Internal: the callers set these. The lines of releases and files for the record, and the arguments of the module helm.
k3s_addons_others: "<%= kube_distribution === 'k3s' ? kubeFileLines(hostvars[vars.k3s_manifest_host].extra_manifests) : [] %>"
k3s_addons_helm: {}
# Whether to delete objects although no variable requests any.
k3s_addons_prunes: true
