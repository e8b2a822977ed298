# Inputs of shipped functions that earlier copies of k3s_server and node_prep do not define. The shipped roles override them.
k3s_starts_etcd: <%= vars.k3s_is_first_server && !vars.k3s_joins && vars.k3s_has_etcd %>
node_prep_advertised: []

# Earlier copies of kube_cluster do not define these.
cluster_timeout_factor: 1
kube_drain: "<%= ({ timeout: 300 * cluster_timeout_factor, ...cluster_drain }) %>"
