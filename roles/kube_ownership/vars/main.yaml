kube_known_installation: <%= kubeInstallationIn(vars.kube_fresh_facts) %>
kube_unread_servers: <%= kube_servers.filter(host => !ansible_play_hosts_all.includes(host)) %>
kube_api_names: <%= [...Object.values(kube_server_names).flat(), api_endpoint] %>
# kube_api_names may need facts, so it is only evaluated if no server could be read.
kube_found_cluster: >-
  <%= kubeFindCluster({ kube_distribution, kube_servers, hostvars, kube_api_names: kube_has_read_server ? [] : vars.kube_api_names }) %>
kube_has_read_server: <%= kube_servers.some(host => hostvars[host].kube_installation?.k3s !== undefined) %>
kube_is_foreign: <%= ['other', 'unreadable'].includes(vars.kube_owner.state) %>
# Detects an agent whose servers were rebuilt: it has the CA from the backup, and still points to their address.
kube_awaits_restore: >-
  <%= !kube_is_server && vars.kube_owner.state === 'other' && kubeJoins(vars.kube_installation, kube_distribution, kube_api_names) %>
kube_owner_advice:
  other: Remove it from the inventory. To use the host for this cluster, first reset it with the inventory of its own
  unreadable: Repair that, or remove the host from the inventory
kube_keeps_etcd: <%= kube_distribution === 'kubeadm' && vars.kube_external_database && !vars.kubeadm_has_etcd_hosts %>
kube_remaining_data: "<%= [...kube_reset_report.remaining, ...(kube_keeps_etcd ? ['the external etcd'] : [])] %>"
kube_reset_report: <%= kubeResetReport({ kube_distribution, ansible_play_hosts, hostvars }) %>
