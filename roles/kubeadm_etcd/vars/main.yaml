kubeadm_is_etcd_host: <%= kubeadm_etcd_hosts.includes(inventory_hostname) %>
kubeadm_etcd_release: <%= kubeadmEtcdRelease(kubeadm_etcd_version, kubeadm_etcd_hosts, hostvars) %>
kubeadm_etcd_url: <%= kubeadm_etcd_mirror %>/<%= kubeadm_etcd_release %>
kubeadm_etcd_arch: <%= facts.arch %>
kubeadm_etcd_archive: etcd-<%= kubeadm_etcd_release %>-linux-<%= kubeadm_etcd_arch %>.tar.gz
kubeadm_etcd_installation: { bin: '/opt/tsplay-etcd/<%= kubeadm_etcd_release %>', timeout: <%= kubeadm_timeout %> }
kubeadm_etcd_request_limit: <%= 5 * cluster_timeout_factor %>

# The settings of this host's member (Wanted in lib/kubeadm/etcd/types.ts).
kubeadm_etcd_wanted: <%= kubeadmEtcdWanted(inventory_hostname, kubeadm_etcd_addresses[inventory_hostname], kubeadm_etcd_release, kubeadm_etcd_args) %>

# The CA of etcd in cluster_ca_dir, or null.
kubeadm_etcd_source: "<%= kube_has_own_cas ? kubeadmEtcdSource(hostvars[kubeadm_servers[0]].cluster_ca_dir, vars.inventory_dir ?? '.') : null %>"
