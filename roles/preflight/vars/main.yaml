# Derived variables; do not set them. The kube_preflight module evaluates them and reports the problems.
preflight_is_new: <%= kube_installed.service !== 'active' %>
# The nodes in this run, which --limit may restrict.
preflight_hosts: <%= kube_nodes.filter(host => ansible_play_hosts.includes(host)) %>
# Playbooks can override these two: the number of nodes after the run, and the names of the nodes outside this run.
preflight_count: <%= kube_members.length %>
preflight_taken: []
preflight_new_cluster: <%= kube_servers.every(host => !ansible_play_hosts.includes(host) || hostvars[host].kube_installed.role === null) %>

# The values that are compared between hosts.
preflight_identity:
  host: <%= inventory_hostname %>
  node_name: <%= kube_node_name %>
  machine_id: <%= facts.machine_id %>
  mac: <%= kubeNodeMac(facts.network, [cluster_node_ip, kube_kubelet.node_ip, kube_addresses[inventory_hostname]]) %>
  product_uuid: <%= kubeProductUuid(facts) %>
  clock_ms: <%= facts.time.offset_ms %>
preflight_host_comparison: <%= kubeComparedHosts({ preflight_hosts, hostvars }) %>
preflight_address_problem: <%= kube_found_addresses[inventory_hostname]?.problem ?? null %>
preflight_address_problems: "<%= preflight_address_problem === null ? [] : ['network: ' + preflight_address_problem] %>"

# The nodes that a new node must reach. Hosts with an active firewall are excluded, because this run opens their ports later.
preflight_is_firewalled: <%= vars.manage_firewall !== false && ['ufw', 'firewalld', 'nftables'].map(kind => facts.firewall[kind]).includes('active') %>
preflight_open_hosts: "<%= preflight_is_admitted ? preflight_hosts : preflight_hosts.filter(host => !hostvars[host].preflight_is_firewalled) %>"
preflight_is_admitted: false
# tsplay's own table closes only some ports, and the run opens these later too.
preflight_has_table: <%= kubeHasTable(facts.firewall) %>
preflight_restricted_ports: "<%= preflight_is_admitted ? [] : [String(kube_ports.api), kube_networks.node_ports] %>"
preflight_peers: <%= kubePreflightPeers(preflight_other_hosts, kube_addresses, hostvars, preflight_restricted_ports) %>
# Agents connect only to servers.
preflight_open_servers: <%= preflight_open_hosts.filter(host => kube_servers.includes(host)) %>
preflight_other_hosts: "<%= kube_is_server ? preflight_open_hosts.filter(host => host !== inventory_hostname) : preflight_open_servers %>"
# Whether to probe the load balancer. It accepts connections only once a server is running.
preflight_checks_balancer: <%= api_vip === null && kube_endpoint_server === null && kube_running_servers.some(host => preflight_open_apis.includes(host)) %>
preflight_open_apis: <%= preflight_open_servers.filter(host => preflight_is_admitted || !hostvars[host].preflight_has_table) %>
preflight_host_ports: "<%= kube_installed.role ? null : kube_host_ports %>"
preflight_probe_args:
  - <%= kube_data_dir %>
  - <%= String(preflight_connect_timeout) %>
  - <%= [...vars.preflight_targets.ports, ...preflight_host_ports?.ports ?? []].join(' ') %>
  - <%= vars.preflight_targets.peers.join(' ') %>
  - "<%= preflight_checks_balancer ? api_endpoint + '/' + api_port : '' %>"
  - "<%= ipVersion(api_endpoint) === null ? api_endpoint : '' %>"
  - <%= vars.preflight_targets.kernel_module ?? '' %>
  - "<%= kube_installed.installed === null ? kube_paths.bin : '' %>"

preflight_host:
  server: <%= kube_is_server %>
  agent: <%= kube_is_node %>
  facts: <%= facts %>
  installed: <%= kube_installed %>
  host_ports: <%= preflight_host_ports %>
  kubelet_args: <%= kube_kubelet.args %>
  node_ips: <%= [kube_kubelet.node_ip ?? cluster_node_ip ?? []].flat().flatMap(each => each.split(',')) %>
  addresses: <%= preflight_links.flatMap(link => [...link.ipv4, ...link.ipv6]) %>
# The host's interfaces, except those that containers or the pod network create.
preflight_links: >-
  <%= facts.network.interfaces.filter(link => !/^(cni|flannel|veth|cali|vxlan|kube-|tunl|cilium|lxc|docker|br-)/.test(link.name)) %>
preflight_limits:
  memory_mb: "<%= kube_is_server ? preflight_server_memory_mb : preflight_agent_memory_mb %>"
  disk_mb: <%= preflight_disk_mb %>
  clock_skew_ms: <%= preflight_clock_skew_ms %>
  swap: <%= preflight_swap %>
preflight_cluster:
  distribution: <%= kube_distribution %>
  release: <%= kube_release %>
  etcd: <%= kube_has_etcd %>
  voters: <%= kube_etcd_servers.length %>
  # Pass the zones for only one host, so that the warning is printed once.
  zones: "<%= inventory_hostname === ansible_play_hosts[0] ? Object.values(kube_etcd_zones) : [] %>"
  is_new: <%= preflight_new_cluster %>
  nodes: <%= preflight_count %>
  cluster_cidrs: <%= kube_networks.pods %>
  service_cidrs: <%= kube_networks.services %>
  manager_args: <%= kube_networks.manager_args %>
