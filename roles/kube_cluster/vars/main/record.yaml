# The record of the cluster's distribution, which defines each of these as DISTRIBUTION_NAME. It is not one mapping, because some
# values need facts or results of tasks, and a variable is evaluated only when it is read.
# The first server decides, because the patterns of plays do not see the variables of groups. Inventories may use `distribution` for their own purposes.
kube_distribution: "<%= hostvars[groups[server_group]?.[0] ?? '']?.distribution === 'kubeadm' ? 'kubeadm' : 'k3s' %>"

# The servers in upgrade order, the agents without spare hosts, and all hosts including spare ones.
kube_servers: <%= vars[kube_distribution + '_servers'] %>
kube_agents: <%= vars[kube_distribution + '_agents'] %>
kube_nodes: <%= vars[kube_distribution + '_nodes'] %>

# The servers that have an API, and those that store data if the cluster has etcd.
kube_api_servers: <%= vars[kube_distribution + '_api_servers'] %>
kube_etcd_servers: <%= vars[kube_distribution + '_etcd_servers'] %>

# Where the data is. If both are false, one server has it.
kube_has_etcd: <%= vars[kube_distribution + '_has_etcd'] %>
kube_external_database: <%= vars[kube_distribution + '_external_database'] %>

# Whether this host runs a kubelet, and its name in the cluster.
kube_is_node: <%= vars[kube_distribution + '_is_node'] %>
kube_node_name: <%= vars[kube_distribution + '_node_name'] %>

# kubectl as a command line and as a list, and the server that runs it for this host.
kube_kubectl: <%= vars[kube_distribution + '_kubectl'] %>
kube_kubectl_argv: <%= vars[kube_distribution + '_kubectl_argv'] %>
kube_kubectl_host: <%= vars[kube_distribution + '_kubectl_host'] %>

# The service of this host, and all services that the distribution may have.
kube_unit: <%= vars[kube_distribution + '_unit'] %>
kube_units: <%= vars[kube_distribution + '_units'] %>

# { config, config_file, bin, host_record, kubeconfig }. They need no facts.
kube_paths: <%= vars[kube_distribution + '_paths'] %>

# The data directory, and { bin, conf } of the CNI plugins.
kube_data_dir: <%= vars[kube_distribution + '_data_dir'] %>
kube_cni_dirs: <%= vars[kube_distribution + '_cni_dirs'] %>

# Where a server has its CAs: Layout in kube_ca/lib/authorities.ts. It needs no facts.
kube_authorities: <%= vars[kube_distribution + '_authorities'] %>

# The listening ports of this host: NodePorts in lib/ports.ts.
kube_ports: <%= vars[kube_distribution + '_ports'] %>

# { pods, services, node_ports, domain, manager_args }
kube_networks: <%= vars[kube_distribution + '_networks'] %>

# What the user has set for the kubelet: { args, node_ip, external_ip }.
kube_kubelet: <%= vars[kube_distribution + '_kubelet'] %>

# { query, packages, pause_image }: the command that prints `crictl info` of the distribution's own runtime, the packages of that runtime,
# and the sandbox image for other runtimes, or ''.
kube_runtime: <%= vars[kube_distribution + '_runtime'] %>

# The runtime to use: docker, the address of a socket, or '' for the distribution's own.
kube_runtime_wanted: <%= vars[kube_distribution + '_runtime_wanted'] %>

# The release that the inventory names, or null, and the release that this host gets.
kube_requested_release: <%= vars[kube_distribution + '_requested_release'] %>
kube_release: <%= vars[kube_distribution + '_release'] %>

# Files ({ path, mode, lines }) and packages that node_prep adds to its own.
kube_host_files: <%= vars[kube_distribution + '_host_files'] %>
kube_host_packages: <%= vars[kube_distribution + '_host_packages'] %>

# Labels that the distribution adds to those of the inventory.
kube_own_labels: <%= vars[kube_distribution + '_own_labels'] %>

# Taints that the distribution sets (true) or removes (false), whatever the inventory lists.
kube_own_taints: <%= vars[kube_distribution + '_own_taints'] %>

# Whether kube_node_list, a result of `kubectl get nodes -o json`, exists and is still valid.
kube_node_list_current: <%= vars[kube_distribution + '_node_list_current'] %>

# The fact group of the distribution: { installed, role, unit, service }.
kube_installed: <%= facts[kube_distribution] %>
