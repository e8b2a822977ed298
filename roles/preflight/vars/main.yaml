# Derived: not meant to be set. The module k3s_preflight decides what is a problem.
preflight_is_new: <%= facts.k3s.service !== 'active' %>
# The nodes in this run; with --limit not all of them.
preflight_hosts: <%= k3s_nodes.filter(host => ansible_play_hosts.includes(host)) %>
# Playbooks that know more than the inventory set these: how many nodes there will be, and the names of those outside this run.
preflight_count: <%= k3s_members.length %>
preflight_taken: []
preflight_new_cluster: <%= k3s_servers.every(host => !ansible_play_hosts.includes(host) || hostvars[host].facts.k3s.role === null) %>

# What other hosts are compared with.
preflight_identity:
  host: <%= inventory_hostname %>
  node_name: <%= k3s_node_name %>
  machine_id: <%= facts.machine_id %>
  mac: <%= facts.network.interfaces.find(link => link.name === facts.network.default_ipv4.interface)?.mac ?? null %>
  clock_ms: <%= facts.time.offset_ms %>

# Nodes that a new one connects to, without those whose firewall this run will open.
preflight_closed: <%= vars.manage_firewall !== false && preflight_firewalls.includes('active') %>
preflight_firewalls: <%= ['ufw', 'firewalld', 'nftables'].map(kind => facts.firewall[kind]) %>
preflight_open_hosts: <%= preflight_hosts.filter(host => !hostvars[host].preflight_closed) %>
preflight_peers: >-
  <%= preflight_other_hosts.map(host => ({ address: k3s_addresses[host], network: hostvars[host].k3s_network })) %>
preflight_other_hosts: <%= preflight_open_hosts.filter(host => host !== inventory_hostname) %>
# A load balancer answers once a server runs.
preflight_balancer: <%= k3s_endpoint_server === null && k3s_running_servers.some(host => preflight_open_hosts.includes(host)) %>
preflight_look_words:
  - <%= k3s_data_dir %>
  - <%= String(preflight_connect_timeout) %>
  - <%= preflight_targets.ports.join(' ') %>
  - <%= preflight_targets.peers.join(' ') %>
  - "<%= preflight_balancer ? api_endpoint + '/' + api_port : '' %>"
  - "<%= ipVersion(api_endpoint) === null ? api_endpoint : '' %>"
  - <%= preflight_targets.kernel_module ?? '' %>
  - "<%= facts.k3s.installed === null ? k3s_bin_dir : '' %>"

# A release that some host has to download.
preflight_downloads: <%= k3s_release !== null && (vars.airgap_dir ?? null) === null && preflight_outdated.length > 0 %>
preflight_outdated: <%= preflight_hosts.filter(host => hostvars[host].facts.k3s.installed !== hostvars[host].k3s_release) %>
preflight_release_url: >-
  <%= k3sReleaseUrl({ k3s_release, k3s_mirror: vars.k3s_mirror }) %>/sha256sum-<%= facts.arch %>.txt

preflight_host:
  server: <%= k3s_is_server %>
  agent: <%= k3s_is_node %>
  facts: <%= facts %>
  kubelet_args: <%= [k3s_settings['kubelet-arg'] ?? []].flat() %>
  node_ips: <%= [k3s_settings['node-ip'] ?? k3s_node_ip ?? []].flat().flatMap(each => each.split(',')) %>
  addresses: <%= preflight_links.flatMap(link => [...link.ipv4, ...link.ipv6]) %>
# Interfaces that are not made by containers or k3s.
preflight_links: >-
  <%= facts.network.interfaces.filter(link => !/^(cni|flannel|veth|cali|vxlan|kube-|tunl|cilium|lxc|docker|br-)/.test(link.name)) %>
preflight_limits:
  memory_mb: "<%= k3s_is_server ? preflight_server_memory_mb : preflight_agent_memory_mb %>"
  disk_mb: <%= preflight_disk_mb %>
  clock_skew_ms: <%= preflight_clock_skew_ms %>
  swap: <%= preflight_swap %>
preflight_cluster:
  release: <%= k3s_release %>
  missing_at: "<%= vars.preflight_release?.status === 404 ? dirname(preflight_release_url) : null %>"
  etcd: <%= k3s_has_etcd %>
  voters: <%= k3s_servers.filter(host => (hostvars[host].k3s_server_role ?? 'all') !== 'control-plane').length %>
  is_new: <%= preflight_new_cluster %>
  nodes: <%= preflight_count %>
  files: <%= Object.keys(k3s_files) %>
  cluster_cidrs: <%= k3s_cluster_cidrs %>
  service_cidrs: <%= k3s_service_cidrs %>
  manager_args: <%= [k3s_server_settings['kube-controller-manager-arg'] ?? []].flat() %>
# Problems that other roles and modules have found.
preflight_reported: <%= [...preflight_runtime_problems, ...preflight_network_problems] %>
preflight_runtime_problems: "<%= (vars.k3s_runtime_check?.problems ?? []).map(problem => 'runtime: ' + problem) %>"
preflight_network_problems: "<%= [vars.k3s_node_network?.problem ?? []].flat().map(problem => 'network: ' + problem) %>"
