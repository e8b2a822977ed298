# Derived values. Users should not set any of these.

# A server is never an agent, even if it is in both groups: kubespray inventories list control planes among the nodes.
k3s_agent_hosts: "<%= kube_distribution === 'k3s' ? (groups[agent_group] ?? []).filter(host => !(groups[server_group] ?? []).includes(host)) : [] %>"
# Host patterns for k3s-only plays. They are empty for other distributions.
k3s_hosts: "<%= kube_distribution === 'k3s' ? [server_group, ...k3s_agents] : [] %>"
k3s_server_hosts: "<%= kube_distribution === 'k3s' ? server_group : [] %>"
# The servers named in -e lost=a,b, then the remaining ones as a host pattern and as a list in upgrade order.
# A play's hosts see group variables only through hostvars.
k3s_lost_servers: <%= (String(vars.lost ?? '') || String(hostvars[k3s_servers[0]]?.lost ?? '')).split(',').map(host => host.trim()).filter(host => host !== '') %>
k3s_remaining_servers: "<%= kube_distribution === 'k3s' ? [server_group, ...k3s_lost_servers.map(host => '!' + host)].join(':') : [] %>"
k3s_surviving_servers: <%= k3s_servers.filter(host => !k3s_lost_servers.includes(host)) %>
k3s_first_server: <%= vars.k3s_leading_server ?? k3s_servers[0] %>
k3s_is_first_server: <%= inventory_hostname === k3s_first_server %>
# The first server creates the cluster. After that, any live server gives its token and runs kubectl.
k3s_live_servers: <%= k3sLiveServers(k3s_servers, kube_answering, hostvars) %>
k3s_live_api_servers: <%= k3s_live_servers.filter(host => k3s_api_servers.includes(host)) %>
k3s_source_server: "<%= k3s_live_servers.includes(k3s_first_server) ? k3s_first_server : k3s_live_servers[0] ?? k3s_first_server %>"
# Whether this installed server must join again, because it has lost its data or its etcd member.
k3s_rejoins: >-
  <%= facts.k3s.role === 'server' && kube_api_host !== null && k3s_is_voter && !kube_known_node?.voter && ['reinstalled', 'expelled'].includes(k3s_condition) %>
k3s_has_flannel: <%= k3s_network.flannel_backend !== 'none' %>
# Another server may learn of a new join token later than the one that has stored it.
k3s_token_grace: "<%= vars.k3s_has_new_join_token === true ? 60 * cluster_timeout_factor : 0 %>"
k3s_is_unregistered: <%= k3s_is_node && kube_api_host !== null && kube_known_node === null %>
k3s_condition: <%= kubeCondition(kube_spec, kube_state, inventory_hostname) %>
k3s_etcd_query: <%= k3sEtcdQuery(k3s_servers, inventory_hostname, hostvars) %>
k3s_majority_stopped: <%= kube_api_host === null && k3sMajorityStopped({ k3s_has_etcd, k3s_servers, ansible_play_hosts, hostvars }) %>
# The server that receives the user's manifests. It must run the API server for k3s to apply them.
k3s_manifest_host: >-
  <%= k3s_api_servers.includes(k3s_first_server) ? k3s_first_server : k3s_api_servers[0] %>

k3s_release_undecided: <%= vars.k3s_inherited_release === undefined && (k3s_version === null || k3s_version !== facts.k3s.installed) %>
k3s_channel_is_down: <%= vars.k3s_channels !== undefined && vars.k3s_channels.status !== 200 %>
k3s_channel_unresolved: <%= k3s_version === null && k3s_channel !== null && k3s_channel_release === null %>

# Each release is stored in its own file and `k3s` is a hard link to the active one, so switching takes a single rename.
k3s_release_path: >-
  <%= k3s_release === null ? k3s_binary_path : k3s_binary_path + '-' + k3s_release %>

# The user's config, given as YAML text (as in k3s-ansible) or as a mapping. Server settings are evaluated only on servers
# and agent settings only on agents, because each may refer to variables that the other group lacks.
k3s_user_yaml: >-
  <%= vars[kube_is_server ? 'server_config_yaml' : 'agent_config_yaml'] ?? null %>
k3s_user_config: >-
  <%= (typeof k3s_user_yaml === 'string' ? fromYaml(k3s_user_yaml) : k3s_user_yaml) ?? {} %>
k3s_user_server_config: >-
  <%= kube_is_server ? k3s_user_config : hostvars[k3s_first_server]?.k3s_user_config ?? {} %>

k3s_token_given: <%= token !== null && token !== '' %>
k3s_listen_port: <%= Number(k3s_server_settings['https-listen-port'] ?? 6443) %>
# The default k3s networks use the IP family of the first server's address.
k3s_default_address: >-
  <%= k3sDefaultAddress({ cluster_node_ip, k3s_settings, kube_own_facts, ansible_host: vars.ansible_host }) %>
k3s_ipv6_only: <%= ipVersion(hostvars[k3s_servers[0]]?.k3s_default_address) === 6 %>
k3s_default_cidrs: "<%= k3s_ipv6_only ? ['fd00:42::/56', 'fd00:43::/112'] : ['10.42.0.0/16', '10.43.0.0/16'] %>"
k3s_cluster_cidrs: <%= [k3s_server_settings['cluster-cidr'] ?? k3s_default_cidrs[0]].flat().flatMap(cidr => cidr.split(',')) %>
k3s_service_cidrs: <%= [k3s_server_settings['service-cidr'] ?? k3s_default_cidrs[1]].flat().flatMap(cidr => cidr.split(',')) %>
# The settings that determine which ports k3s uses on this host. k3s_flannel_conf is registered by a role that reads the file.
k3s_network:
  api_server: <%= kube_is_server && k3s_server_role !== 'etcd' %>
  etcd: <%= k3s_is_voter %>
  agent: <%= k3s_is_node %>
  kube_proxy: <%= k3s_kube_proxy && k3s_server_settings['disable-kube-proxy'] !== true %>
  api_port: <%= k3s_listen_port %>
  load_balancer_port: <%= Number(k3s_settings['lb-server-port'] ?? 6444) %>
  registry_port: "<%= k3s_server_settings['embedded-registry'] === true ? k3sRegistryPort({ extra_install_envs, extra_service_envs }) : null %>"
  flannel_backend: <%= k3s_server_settings['flannel-backend'] ?? 'vxlan' %>
  flannel_conf: <%= k3s_files[k3s_flannel_file] ?? vars.k3s_flannel_conf?.text ?? null %>
  vpn: <%= (k3s_settings['vpn-auth'] ?? k3s_settings['vpn-auth-file'] ?? '') !== '' %>
# The flannel config: a key of k3s_files, or the path of any other file.
k3s_flannel_file: <%= (k3s_settings['flannel-conf'] ?? '').replace(k3s_files_dir + '/', '') %>
# Maps each host to the nodes that affect its `node-ip` and `flannel-iface` (see tasks/node-network.yaml).
k3s_network_nodes: <%= k3sNetworkNodes({ k3s_nodes, hostvars }) %>

k3s_server_data_dir: <%= k3s_server_settings['data-dir'] ?? '/var/lib/rancher/k3s' %>

k3s_config_dir: /etc/rancher/k3s
# The directory that `k3s_files` are written to.
k3s_files_dir: <%= k3s_config_dir %>/files
k3s_layout: { config: <%= k3s_config_dir %>, data: <%= k3s_data_dir %>, units: <%= systemd_dir %>, unit: <%= k3s_unit %> }
# Records the host's original settings, so that a reset can restore them.
k3s_host_record: <%= k3s_config_dir %>/.tsplay-host
k3s_binary_path: <%= k3s_bin_dir %>/k3s
k3s_datastore_dir: <%= k3s_data_dir %>/server/db
# Passed to the k3s_command module, because most k3s commands ignore config.yaml.
k3s_installation: { binary: <%= k3s_binary_path %>, data_dir: <%= k3s_data_dir %>, port: <%= k3s_listen_port %> }
k3s_args: >-
  <%= k3sArgs(vars[kube_is_server ? 'extra_server_args' : 'extra_agent_args'] ?? '') %>

k3s_package_manager: <%= facts.package_manager ?? null %>

# The parts of config.yaml that servers and agents share: see functions/join.ts and functions/node.ts.
k3s_url: <%= k3sUrl(api_endpoint, api_port) %>
# The URL for a kubeconfig while the server with the default address is down, otherwise null.
k3s_client_url: "<%= k3s_servers.length > 1 && api_endpoint === k3s_default_endpoint && k3s_live_address !== api_endpoint ? k3sUrl(k3s_live_address, api_port) : null %>"
k3s_live_address: <%= k3sLiveEndpoint({ api_endpoint, kube_endpoint_server, kube_addresses }, k3s_live_api_servers).address %>
# The address that a new node joins through.
k3s_join_address: >-
  <%= kube_is_server && k3s_entry.server !== null ? k3sCertifiedAddress(k3s_entry.address, k3s_entry.server, hostvars) : k3s_entry.address %>
k3s_entry: <%= k3sLiveEndpoint({ api_endpoint, kube_endpoint_server, kube_addresses }, k3s_live_api_servers.filter(host => host !== inventory_hostname)) %>
k3s_join: >-
  <%= k3sJoin({ k3s_join_address, api_port, kube_endpoint_server, kube_server_names, facts }, kube_is_server ? k3s_etcd_endpoint : null, kube_is_server ? k3s_server_join : {}) %>
k3s_server_join: { isFresh: <%= k3s_rejoins %>, addresses: "<%= k3sNodeAddresses(k3s_servers, hostvars) %>" }
k3s_etcd_endpoint: >-
  <%= k3sEtcdEndpoint({
    inventory_hostname, k3s_servers, k3s_api_servers, k3s_first_server, kube_running_servers, kube_addresses, k3s_listen_port, hostvars
  }) %>
k3s_join_url: <%= k3s_join.url %>
k3s_kept_url: "<%= k3s_join.isKept ? k3s_join.url : null %>"
k3s_node_config: >-
  <%= k3sNodeConfig({
    cluster_node_ip, k3s_settings, k3s_node_network: vars.k3s_node_network, container_runtime, k3s_user_config,
    driver: container_runtime === 'k3s' && cgroup_driver === 'auto' ? null : kube_cgroup_driver
  }) %>

# What the inventory selects for ServiceLB on all nodes, and what that means for this one: see functions/servicelb.ts.
k3s_servicelb_selection: <%= k3sServicelbSelection(k3s_nodes, hostvars) %>
k3s_servicelb_node: <%= k3sServicelbNode(k3s_servicelb_selection, { k3s_servicelb, k3s_servicelb_pool }) %>
k3s_servicelb_labels: <%= k3s_servicelb_node.labels %>
k3s_serves_traefik: >-
  <%= k3s_is_node && k3s_servicelb_node.serves && k3sRunsTraefik(hostvars[k3s_first_server].k3s_disable, k3s_server_settings) %>

# The Pod Security admission config for kube-apiserver. The user's own kube-apiserver arguments come last and override it.
k3s_admission_file: <%= k3s_config_dir %>/psa.yaml
k3s_apiserver_args: <%= k3sApiserverArgs({ k3s_pod_security, k3s_admission_file, k3s_user_server_config }) %>

# The enabled and disabled server components. The user's `disable` list is added to k3s_disable.
k3s_server_switches: >-
  <%= k3sServerSwitches({
    agent_token, k3s_datastore_endpoint, k3s_network_policy, k3s_cloud_controller, k3s_helm_controller, k3s_kube_proxy, k3s_agentless,
    k3s_servers, k3s_server_role, hostvars
  }) %>
k3s_disabled: <%= unique([...k3s_disable, ...[k3s_user_server_config['disable'] ?? []].flat()]) %>
k3s_is_voter: <%= kube_is_server && k3s_has_etcd && k3s_server_role !== 'control-plane' %>
# Whether etcd has members that are not Kubernetes nodes.
k3s_has_agentless_members: <%= k3sHasAgentlessMembers(k3s_etcd_servers, hostvars) %>
k3s_query_timeout: <%= vars.k3s_health_timeout ?? 15 * cluster_timeout_factor %>

# The release running on this host.
k3s_running: <%= kube_known_node?.version ?? facts.k3s.installed %>

# The newest release of k3s_channel. Available after tasks/channel.yaml has run.
k3s_channel_release: >-
  <%= k3sChannelRelease({ k3s_channel, k3s_channels: vars.k3s_channels }) %>
# For clusters without flannel: whether a network plugin is missing, and whether the inventory might install one.
k3s_awaits_network: <%= k3sLacksNetwork(k3s_server_settings, kube_known_nodes) %>
k3s_may_install_network: <%= k3sMayInstallNetwork({ k3s_servers, hostvars }) %>
# Whether this node of a new cluster starts without waiting for the others to be Ready.
k3s_starts_early: >-
  <%= k3sStartsEarly({ inventory_hostname, ansible_check_mode, facts, hostvars, k3s_nodes, k3s_servers, k3s_api_servers }) %>
k3s_early_servers: <%= k3s_servers.filter(host => groups.k3s_new_cluster?.includes(host)) %>
k3s_early_agents: <%= k3s_agents.filter(host => groups.k3s_new_cluster?.includes(host)) %>
# Settings derived from the results of node_prep. The user's settings take precedence.
k3s_host_settings: >-
  <%= k3sHostSettings({
    node_prep_old_iptables: vars.node_prep_old_iptables, node_prep_cis: vars.node_prep_cis,
    node_prep_is_selinux: vars.node_prep_is_selinux, k3s_user_config
  }) %>
# Honors a variable of the k3s installer that k3s-ansible inventories use.
k3s_skips_selinux: <%= String(extra_install_envs.INSTALL_K3S_SKIP_SELINUX_RPM ?? false) === 'true' %>
