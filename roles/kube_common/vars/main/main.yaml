# Internal variables, derived from the settings and the distribution's variables: do not set them.
# The host pattern for plays on the whole cluster. It names the server group, so a missing group is an error.
kube_hosts: <%= [server_group, ...kube_agents] %>
kube_members: <%= [...kube_servers, ...kube_agents] %>
kube_is_server: <%= kube_servers.includes(inventory_hostname) %>
# The other servers in the play whose service is active.
kube_running_servers: <%= kubeRunningServers({ kube_distribution, kube_servers, inventory_hostname, ansible_play_hosts, hostvars }) %>
# This host's facts, or null if they were not gathered.
kube_own_facts: >-
  <%= 'facts' in hostvars[inventory_hostname] ? hostvars[inventory_hostname].facts : null %>
# Another distribution that is installed on this host, or null.
kube_other_distribution: <%= ['k3s', 'kubeadm'].find(name => name !== kube_distribution && facts[name]?.role) ?? null %>
# Whether the cluster uses custom CAs.
kube_has_own_cas: <%= (hostvars[kube_servers[0] ?? '']?.cluster_ca_dir ?? null) !== null %>
# The servers that share api_vip.
kube_balancers: "<%= hostvars[kube_servers[0] ?? '']?.api_vip ? kube_api_servers : [] %>"

# The pool sizes from cluster_pool_sizes of all hosts, and the spare hosts that the survey has found.
kube_declared_sizes: <%= kubePoolSizes({ groups, hostvars, server_group, agent_group }) %>
kube_spare: <%= groups.kube_spare ?? [] %>
# The hosts, grouped by their action in scale.yaml and remove-node.yaml. Idle hosts are not nodes, and do not join.
kube_joining: <%= groups.kube_join ?? [] %>
kube_leaving: <%= groups.kube_leave ?? [] %>
kube_removers: "<%= groups.kube_removes ? kube_hosts : [] %>"
kube_staying: <%= kubeStaying({ groups }) %>
kube_future_nodes: <%= unique([...kube_joining, ...kube_staying]) %>
# Joining hosts are checked together with the nodes that stay.
kube_checked_nodes: "<%= kube_joining.length > 0 ? kube_future_nodes : [] %>"
kube_former_nodes: <%= [...kube_leaving, ...groups.kube_idle ?? []] %>

# The name or address under which nodes connect to each node.
kube_addresses: <%= kubeAddresses(kube_nodes, kube_found_addresses, hostvars) %>
# All names and addresses of each server in the inventory.
kube_server_names: >-
  <%= Object.fromEntries(kube_servers.map(host => [host, unique([kube_addresses[host], hostvars[host].ansible_host ?? host, host])])) %>
# The server that api_endpoint points to, or null for a load balancer or a virtual address.
kube_endpoint_server: <%= kube_servers.find(host => kube_server_names[host].includes(api_endpoint)) ?? null %>

# Whether the node uses the distribution's embedded runtime.
kube_own_runtime: <%= container_runtime === kube_distribution %>
# The cgroup driver in the user's kubelet arguments, and the effective driver for kubelet and the runtime.
kube_kubelet_driver: <%= kubeKubeletDriver({ kube_kubelet }) %>
kube_cgroup_driver: <%= kubeCgroupDriver({ cgroup_driver, kube_own_runtime, kube_kubelet_driver, kube_own_facts }) %>

# The directory of this cluster's backups on the controller.
kube_backups_dir: <%= kubeControllerPath(vars.backup_dir ?? (vars.inventory_dir ?? '.') + '/backups') %>/<%= cluster_context %>

# The options of a drain, with the default time limit.
kube_drain: "<%= ({ timeout: 300 * cluster_timeout_factor, ...cluster_drain }) %>"

kube_wanted_labels: <%= kubeWantedLabels({ cluster_node_zone, cluster_zone_label, cluster_node_region, kube_own_labels, cluster_node_labels }) %>
kube_origin: <%= kubeOrigin(cluster_context, inventory_hostname, group_names, kube_login_variables) %>
kube_login_variables: "<%= { ansible_host: vars.ansible_host, ansible_port: vars.ansible_port, ansible_user: vars.ansible_user } %>"
# The zone of each server that is a member of etcd.
kube_etcd_zones: "<%= kubeZones(kube_has_etcd ? kube_etcd_servers : [], hostvars, cluster_zone_label) %>"
