# Inputs of shipped functions that earlier copies of k3s_server and node_prep do not define. The shipped roles override them.
k3s_starts_etcd: <%= vars.k3s_is_first_server && !vars.k3s_joins && vars.k3s_has_etcd %>
node_prep_advertised: []
node_prep_selinux_key: https://rpm.rancher.io/public.key

# Earlier copies of kubeadm_cluster do not define these.
kubeadm_has_external_ca: false
kubeadm_etcd_addresses: {}
kubeadm_etcd_hosts: []
kubeadm_etcd_users: []
kubeadm_has_etcd_hosts: false

# Earlier copies of kube_cluster do not define these.
cluster_timeout_factor: 1
cluster_facts_timeout: <%= 30 * cluster_timeout_factor %>
cluster_package_lock_timeout: <%= 600 * cluster_timeout_factor %>
cluster_api_timeout: <%= 60 * cluster_timeout_factor %>
kube_drain: "<%= ({ timeout: 300 * cluster_timeout_factor, ...cluster_drain }) %>"
cluster_network_check: true
cluster_rollback: true
kube_applies: false
kube_found_addresses: {}
kube_host_ports: null
kube_origin: "<%= kubeOrigin(cluster_context, inventory_hostname, group_names, { ansible_host: vars.ansible_host }) %>"
