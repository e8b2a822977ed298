# Derived: nothing here is meant to be set by people.

# A server is no agent, whatever other groups it is in: kubespray's inventories list control planes among the nodes.
k3s_agent_hosts: "<%= kube_distribution === 'k3s' ? (groups[agent_group] ?? []).filter(host => !(groups[server_group] ?? []).includes(host)) : [] %>"
# The patterns of plays that only k3s has. For another distribution, they are empty.
k3s_hosts: "<%= kube_distribution === 'k3s' ? [server_group, ...k3s_agents] : [] %>"
k3s_server_hosts: "<%= kube_distribution === 'k3s' ? server_group : [] %>"
# The servers of -e lost=a,b, and all others: as a pattern, and in upgrade order.
k3s_lost_servers: <%= String(vars.lost ?? '').split(',').map(host => host.trim()).filter(host => host !== '') %>
k3s_remaining_servers: "<%= kube_distribution === 'k3s' ? [server_group, ...k3s_lost_servers.map(host => '!' + host)].join(':') : [] %>"
k3s_surviving_servers: <%= k3s_servers.filter(host => !k3s_lost_servers.includes(host)) %>
k3s_first_server: <%= k3s_servers[0] %>
k3s_is_first_server: <%= inventory_hostname === k3s_first_server %>
k3s_majority_stopped: <%= k3sMajorityStopped({ k3s_has_etcd, k3s_servers, ansible_play_hosts, hostvars }) %>
# The server that is given the manifests of the user: k3s applies them where the API is.
k3s_manifest_host: >-
  <%= k3s_api_servers.includes(k3s_first_server) ? k3s_first_server : k3s_api_servers[0] %>

k3s_release_undecided: <%= vars.k3s_inherited_release === undefined && (k3s_version === null || k3s_version !== facts.k3s.installed) %>
k3s_channel_unresolved: <%= k3s_version === null && k3s_channel !== null && k3s_channel_release === null %>

# Each release has a file of its own; k3s is a hard link to the one that runs, so that a switch is one rename.
k3s_release_path: >-
  <%= k3s_release === null ? k3s_binary_path : k3s_binary_path + '-' + k3s_release %>

# The YAML of the user, as data: text, as k3s-ansible has it, or a mapping. Settings and arguments of servers are evaluated on
# servers alone, and those of agents on agents: either may use variables that the others lack.
k3s_user_yaml: >-
  <%= vars[kube_is_server ? 'server_config_yaml' : 'agent_config_yaml'] ?? null %>
k3s_user_config: >-
  <%= (typeof k3s_user_yaml === 'string' ? fromYaml(k3s_user_yaml) : k3s_user_yaml) ?? {} %>
k3s_user_server_config: >-
  <%= kube_is_server ? k3s_user_config : hostvars[k3s_first_server]?.k3s_user_config ?? {} %>

k3s_token_given: <%= token !== null && token !== '' %>
k3s_listen_port: <%= Number(k3s_server_settings['https-listen-port'] ?? 6443) %>
# k3s's own default networks are of the family of the first server's address.
k3s_default_address: >-
  <%= k3sDefaultAddress({ cluster_node_ip, k3s_settings, kube_own_facts, ansible_host: vars.ansible_host }) %>
k3s_ipv6_only: <%= ipVersion(hostvars[k3s_servers[0]]?.k3s_default_address) === 6 %>
k3s_default_cidrs: "<%= k3s_ipv6_only ? ['fd00:42::/56', 'fd00:43::/112'] : ['10.42.0.0/16', '10.43.0.0/16'] %>"
k3s_cluster_cidrs: <%= [k3s_server_settings['cluster-cidr'] ?? k3s_default_cidrs[0]].flat().flatMap(cidr => cidr.split(',')) %>
k3s_service_cidrs: <%= [k3s_server_settings['service-cidr'] ?? k3s_default_cidrs[1]].flat().flatMap(cidr => cidr.split(',')) %>
# What decides which ports k3s uses on this host, as modules take it. `k3s_flannel_conf` is a file of the host that a role has read.
k3s_network:
  api_server: <%= kube_is_server && k3s_server_role !== 'etcd' %>
  etcd: <%= k3s_is_voter %>
  agent: <%= k3s_is_node %>
  kube_proxy: <%= k3s_kube_proxy && k3s_server_settings['disable-kube-proxy'] !== true %>
  api_port: <%= k3s_listen_port %>
  load_balancer_port: <%= Number(k3s_settings['lb-server-port'] ?? 6444) %>
  registry_port: "<%= k3s_server_settings['embedded-registry'] === true ? k3s_registry_port : null %>"
  flannel_backend: <%= k3s_server_settings['flannel-backend'] ?? 'vxlan' %>
  flannel_conf: <%= k3s_files[k3s_flannel_file] ?? vars.k3s_flannel_conf?.text ?? null %>
  vpn: <%= (k3s_settings['vpn-auth'] ?? k3s_settings['vpn-auth-file'] ?? '') !== '' %>
# A file of k3s_files, or any other path.
k3s_flannel_file: <%= (k3s_settings['flannel-conf'] ?? '').replace(k3s_files_dir + '/', '') %>
# For each host, the nodes that decide its `node-ip` and `flannel-iface` (tasks/node-network.yaml).
k3s_network_nodes: <%= k3sNetworkNodes({ k3s_nodes, hostvars }) %>
k3s_registry_port: <%= k3sRegistryPort({ extra_install_envs, extra_service_envs }) %>

k3s_server_data_dir: <%= k3s_server_settings['data-dir'] ?? '/var/lib/rancher/k3s' %>

k3s_config_dir: /etc/rancher/k3s
# Where `k3s_files` are.
k3s_files_dir: <%= k3s_config_dir %>/files
# What the host was before, for a reset to put it back.
k3s_host_record: <%= k3s_config_dir %>/.tsplay-host
k3s_binary_path: <%= k3s_bin_dir %>/k3s
# For the module k3s_command: most commands of k3s do not read its configuration.
k3s_installation: { binary: <%= k3s_binary_path %>, data_dir: <%= k3s_data_dir %>, port: <%= k3s_listen_port %> }
k3s_args: >-
  <%= k3sArgs(vars[kube_is_server ? 'extra_server_args' : 'extra_agent_args'] ?? '') %>

k3s_package_manager: <%= facts.package_manager ?? null %>
k3s_runtime_config: <%= k3sRuntimeConfig({ container_runtime }) %>
k3s_runtime_kubelet_args: >-
  <%= container_runtime === 'k3s' && cgroup_driver === 'auto' ? [] : ['cgroup-driver=' + kube_cgroup_driver] %>

# The parts of config.yaml that servers and agents share.
k3s_url: <%= k3sUrl(api_endpoint, api_port) %>
# Where some servers only keep the data, servers join one that does: the API behind api_endpoint comes after them.
k3s_joins_etcd: <%= kube_is_server && k3s_api_servers.length < k3s_servers.length %>
k3s_etcd_host: <%= k3sEtcdHost({ kube_running_servers, k3s_servers, inventory_hostname, hostvars, k3s_first_server }) %>
# The address that a new node joins through. A node that has joined through a server keeps that one as long as it is in the
# inventory: another one would cost a restart. Where api_endpoint is no server, all agents have that.
k3s_join_address: <%= api_endpoint %>
k3s_join_port: "<%= k3s_joins_etcd ? k3s_listen_port : api_port %>"
k3s_joined_servers: >-
  <%= k3s_joins_etcd || kube_endpoint_server !== null ? Object.values(kube_server_names).flat().map(name => k3sUrl(name, k3s_join_port)) : [] %>
k3s_kept_url: <%= k3s_joined_servers.find(url => url === facts.k3s.server) ?? null %>
k3s_join_url: >-
  <%= k3s_kept_url ?? k3sUrl(k3s_joins_etcd ? kube_addresses[k3s_etcd_host] : k3s_join_address, k3s_join_port) %>
k3s_user_kubelet_args: <%= [k3s_user_config['kubelet-arg'] ?? []].flat() %>
k3s_kubelet_args: <%= k3sKubeletArgs({ k3s_user_kubelet_args, k3s_runtime_kubelet_args }) %>
# What tasks/node-network.yaml has chosen, unless the user has set it.
k3s_network_config: >-
  <%= k3sNetworkConfig({ cluster_node_ip, k3s_settings, k3s_node_network: vars.k3s_node_network }) %>
k3s_node_config: >-
  <%= combine(k3s_network_config, k3s_runtime_config, k3s_user_config, k3s_kubelet_args.length === 0 ? {} : { 'kubelet-arg': k3s_kubelet_args }) %>

# ServiceLB uses only labelled nodes. If the inventory selects hosts for it, its labels are removed from the others.
k3s_servicelb_chosen: >-
  <%= k3s_nodes.some(host => (hostvars[host].k3s_servicelb ?? null) === true || (hostvars[host].k3s_servicelb_pool ?? null) !== null) %>
k3s_servicelb_pools: <%= [k3s_servicelb_pool ?? []].flat().flatMap(pools => pools.split(',')).map(pool => pool.trim()) %>
# A host in several pools has a label for each.
k3s_servicelb_shared: >-
  <%= unique(k3s_nodes.map(host => hostvars[host].k3s_servicelb_pools ?? []).filter(pools => pools.length > 1).flat()) %>
k3s_servicelb_used: <%= k3s_servicelb_chosen && k3s_servicelb !== false && (k3s_servicelb === true || k3s_servicelb_pools.length > 0) %>
k3s_servicelb_labels: >-
  <%= k3sServicelbLabels({ k3s_servicelb_chosen, k3s_servicelb, k3s_servicelb_used, k3s_servicelb_pools, k3s_servicelb_shared }) %>

# What the API asks of pods, in the form that kube-apiserver reads; the user's own words for it come last and win.
k3s_admission_file: <%= k3s_config_dir %>/psa.yaml
k3s_apiserver_args: <%= k3sApiserverArgs({ k3s_pod_security, k3s_admission_file, k3s_user_server_config }) %>

# What a server does and leaves to others. Lists of the user add to it.
k3s_server_switches: >-
  <%= k3sServerSwitches({
    agent_token, k3s_datastore_endpoint, k3s_network_policy, k3s_cloud_controller, k3s_helm_controller, k3s_kube_proxy, k3s_agentless,
    k3s_servers, k3s_server_role, hostvars
  }) %>
k3s_disabled: <%= unique([...k3s_disable, ...[k3s_user_server_config['disable'] ?? []].flat()]) %>
k3s_is_voter: <%= kube_is_server && k3s_has_etcd && k3s_server_role !== 'control-plane' %>
# Whether etcd has members that the list of nodes does not show.
k3s_has_agentless_members: <%= k3s_servers.some(host => hostvars[host].k3s_is_voter && !hostvars[host].k3s_is_node) %>

# Nodes by name, as the API told `k3s_upgrade`, and the release that runs here.
k3s_seen_nodes: >-
  <%= k3sSeenNodes({ kube_node_list: vars.kube_node_list }) %>
k3s_running: <%= k3s_seen_nodes[k3s_node_name]?.status.nodeInfo.kubeletVersion ?? facts.k3s.installed %>

# The newest release of k3s_channel, after tasks/channel.yaml.
k3s_channel_release: >-
  <%= k3sChannelRelease({ k3s_channel, k3s_channels: vars.k3s_channels }) %>
# Without flannel: whether a network plugin is missing, and whether the inventory may install one.
k3s_awaits_network: <%= k3sAwaitsNetwork({ k3s_server_settings, k3s_seen_nodes }) %>
k3s_may_install_network: <%= k3sMayInstallNetwork({ k3s_servers, hostvars }) %>
# Whether this node of a new cluster starts before the others are Ready.
k3s_starts_early: >-
  <%= k3sStartsEarly({ inventory_hostname, ansible_check_mode, facts, hostvars, k3s_nodes, k3s_servers, k3s_api_servers }) %>
k3s_early_servers: <%= k3s_servers.filter(host => groups.k3s_new_cluster?.includes(host)) %>
k3s_early_agents: <%= k3s_agents.filter(host => groups.k3s_new_cluster?.includes(host)) %>
# The release that a joining node takes from the cluster.
k3s_cluster_release: >-
  <%= k3sInheritedRelease({ facts, groups, k3s_channel, k3s_servers, hostvars, k3s_server_versions: vars.k3s_server_versions }) %>
# Where this run has started no k3s, the nodes are still as they were when it began.
k3s_steady_hosts: >-
  <%= ansible_play_hosts.filter(host => hostvars[host].k3s_state?.ready && !hostvars[host].k3s_started) %>

# Settings that follow from the findings of node_prep. Those of the user win.
k3s_host_settings: >-
  <%= k3sHostSettings({
    node_prep_old_iptables: vars.node_prep_old_iptables, node_prep_cis: vars.node_prep_cis,
    node_prep_is_selinux: vars.node_prep_is_selinux, k3s_user_config
  }) %>
# A variable of k3s's installer, from k3s-ansible's inventories.
k3s_skips_selinux: <%= String(extra_install_envs.INSTALL_K3S_SKIP_SELINUX_RPM ?? false) === 'true' %>
