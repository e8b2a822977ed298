# The distribution's record: each kube_NAME below reads k3s_NAME or kubeadm_NAME. They are separate variables, not one mapping,
# because some need facts or task results and must be evaluated lazily.
# `distribution` is read from the first server, because play patterns cannot see group variables. Any value other than kubeadm
# means k3s, because inventories may use that name for other purposes.
kube_distribution: "<%= hostvars[groups[server_group]?.[0] ?? '']?.distribution === 'kubeadm' ? 'kubeadm' : 'k3s' %>"

# The servers in upgrade order, the agents without spare hosts, and all hosts including spare ones.
kube_servers: <%= vars[kube_distribution + '_servers'] %>
kube_agents: <%= vars[kube_distribution + '_agents'] %>
kube_nodes: <%= vars[kube_distribution + '_nodes'] %>

# The servers that run the API server, and those that run etcd if the cluster uses it.
kube_api_servers: <%= vars[kube_distribution + '_api_servers'] %>
kube_etcd_servers: <%= vars[kube_distribution + '_etcd_servers'] %>

# The datastore. If both are false, a single server stores the data.
kube_has_etcd: <%= vars[kube_distribution + '_has_etcd'] %>
kube_external_database: <%= vars[kube_distribution + '_external_database'] %>

# Whether this host runs a kubelet, and its name in the cluster.
kube_is_node: <%= vars[kube_distribution + '_is_node'] %>
kube_node_name: <%= vars[kube_distribution + '_node_name'] %>

# The command that starts kubectl, and the server that runs it for this host.
kube_kubectl: <%= vars[kube_distribution + '_kubectl'] %>
kube_kubectl_host: <%= vars[kube_distribution + '_kubectl_host'] %>

# This host's service, and all services that the distribution may install.
kube_unit: <%= vars[kube_distribution + '_unit'] %>
kube_units: <%= vars[kube_distribution + '_units'] %>

# { config, config_file, bin, host_record, kubeconfig }. Available without facts.
kube_paths: <%= vars[kube_distribution + '_paths'] %>

# The data directory, and { bin, conf } of the CNI plugins.
kube_data_dir: <%= vars[kube_distribution + '_data_dir'] %>
kube_cni_dirs: <%= vars[kube_distribution + '_cni_dirs'] %>

# The CA files of a server: see Layout in lib/pki/authorities.ts. Available without facts.
kube_authorities: <%= vars[kube_distribution + '_authorities'] %>

# The listening ports of this host: NodePorts in lib/cluster/ports.ts.
kube_ports: <%= vars[kube_distribution + '_ports'] %>

# { pods, services, node_ports, domain, manager_args }
kube_networks: <%= vars[kube_distribution + '_networks'] %>

# The user's kubelet settings: { args, node_ip, external_ip }.
kube_kubelet: <%= vars[kube_distribution + '_kubelet'] %>

# { given, installed, vpn }: see AddressNode in lib/address/node.ts.
kube_own_network: <%= vars[kube_distribution + '_own_network'] %>

# The hosts that run only etcd.
kube_etcd_hosts: "<%= kube_distribution === 'kubeadm' ? vars.kubeadm_etcd_hosts : [] %>"

# { ports, conflict }: the ports that pods of the distribution take on this host, and the end of the message if one is in use.
kube_host_ports: "<%= vars[kube_distribution + '_host_ports'] ?? { ports: [], conflict: '' } %>"

# { query, packages, pause_image }: the `crictl info` command and the packages of the embedded runtime, and the sandbox image
# for other runtimes, or ''.
kube_runtime: <%= vars[kube_distribution + '_runtime'] %>

# The runtime to use: docker, a socket address, or '' for the embedded runtime.
kube_runtime_wanted: <%= vars[kube_distribution + '_runtime_wanted'] %>

# The release set in the inventory, or null, and the release to install on this host.
kube_requested_release: <%= vars[kube_distribution + '_requested_release'] %>
kube_release: <%= vars[kube_distribution + '_release'] %>

# Additional files ({ path, mode, lines }) and packages for node_prep to install.
kube_host_files: <%= vars[kube_distribution + '_host_files'] %>
kube_host_packages: <%= vars[kube_distribution + '_host_packages'] %>

# Labels that the distribution adds to those of the inventory.
kube_own_labels: <%= vars[kube_distribution + '_own_labels'] %>

# Taints that the distribution sets (true) or removes (false), regardless of the inventory.
kube_own_taints: <%= vars[kube_distribution + '_own_taints'] %>

# The fact group of the distribution: { installed, role, unit, service }.
kube_installed: <%= facts[kube_distribution] %>
