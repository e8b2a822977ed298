# Internal variables: do not set them. The module kube_firewall_plan computes the rules of a node.
# All distributions use these k3s names, because existing hosts already have rules under them.
firewall_comment: tsplay k3s
firewall_ssh_port: <%= Number(vars.ansible_port ?? 22) %>
firewall_ssh: <%= kubeSshAccess(vars.firewall_access?.stdout_lines ?? [], firewall_ssh_port) %>
firewall_nft_table: tsplay-k3s
firewall_nft_file: /etc/nftables.d/tsplay-k3s.nft
firewall_open_file: /etc/nftables.d/tsplay-open.nft
# Its name sorts before that of firewall_open_file, whose jumps must come first in their chains.
firewall_ssh_file: /etc/nftables.d/tsplay-access.nft
firewall_keep_script: /etc/nftables.d/tsplay-keep.sh
firewall_drop_in_dir: /etc/systemd/system/nftables.service.d
firewall_table_file: /etc/tsplay-web.nft
firewall_table_unit: /etc/systemd/system/tsplay-web.service
# The iptables that a distribution bundles.
firewall_programs: <%= kube_data_dir %>/data/current/bin/aux

# firewall_to_enable is the firewall to enable; firewall_kinds lists the firewalls to configure.
firewall_active: <%= ['ufw', 'firewalld', 'nftables'].filter(kind => facts.firewall[kind] === 'active') %>
firewall_installed: <%= ['ufw', 'firewalld', 'nftables'].find(kind => facts.firewall[kind] !== 'absent') ?? null %>
firewall_os_default: "<%= { debian: 'ufw', redhat: 'firewalld', suse: 'firewalld' }[facts.os.family] ?? 'nftables' %>"
firewall_to_enable: >-
  <%= !firewall_enable || firewall_active.length > 0 ? null : firewall_kind ?? firewall_installed ?? firewall_os_default %>
firewall_kinds: "<%= firewall_to_enable === null ? firewall_active : [firewall_to_enable] %>"

# This host's addresses, from the inventory or the kubelet configuration.
firewall_node_ips: <%= [cluster_node_ip ?? kube_kubelet.node_ip ?? []].flat().flatMap(each => each.split(',')) %>
firewall_external_ips: <%= [kube_kubelet.external_ip ?? []].flat().flatMap(each => each.split(',')) %>

# The nodes, the hosts with facts, and the addresses of removed nodes. Playbooks that add or remove nodes override these.
firewall_nodes: <%= kube_members %>
firewall_seen: <%= ansible_play_hosts %>
firewall_gone: []
firewall_listed_peers: <%= kubeFirewallPeers({ firewall_nodes, kube_servers, hostvars, kube_addresses, firewall_seen }) %>
# apply.yaml keeps the rules of nodes that are not in the inventory, until they have left.
firewall_all_peers: <%= [...firewall_listed_peers, ...kubeUnlistedPeers(vars.kube_membership?.peers ?? [], firewall_gone)] %>
firewall_unknown_peers: '<%= kubeUnknownPeers({ firewall_peers: firewall_all_peers }) %>'
firewall_grouped_peers: <%= kubeGroupedPeers({ firewall_all_peers, firewall_node_networks, firewall_networks }) %>
firewall_peers: <%= firewall_grouped_peers.filter(peer => peer.host !== inventory_hostname) %>
firewall_networks: <%= [...kube_networks.pods, ...kube_networks.services].map(cidr => cidr.trim()) %>

# An api_endpoint that is not a server is a load balancer, and its source address must be allowed.
firewall_balancer: "<%= kube_is_server && kube_endpoint_server === null ? api_endpoint : '' %>"
firewall_balancer_name: "<%= ipVersion(firewall_balancer) === null ? firewall_balancer : '' %>"
firewall_balancers: >-
  <%= kubeLoadBalancers({
    firewall_balancer, firewall_balancer_name, firewall_gone, groups, server_group, hostvars, firewall_resolved: vars.firewall_resolved
  }) %>

firewall_cluster:
  ports: <%= kube_ports %>
  peers: <%= firewall_peers %>
  node_networks: <%= firewall_node_networks %>
  networks: <%= firewall_networks %>
  endpoint_port: <%= api_port %>
  load_balancers: <%= firewall_balancers %>
  vrrp: <%= api_vip !== null %>
  api_from: <%= firewall_api_from %>
  node_ports_from: <%= firewall_node_ports_from %>
  node_port_range: <%= kube_networks.node_ports %>
  web_from: <%= firewall_web_from %>
  between_nodes: <%= firewall_between_nodes %>
  gone: <%= firewall_gone %>

# What tsplay's own table restricts. It is only for nodes; firewall_had is what its file has now.
firewall_is_node: true
firewall_restricts: <%= manage_firewall && firewall_is_node %>
firewall_keeps_table: <%= !manage_firewall && kubeHasTable(facts.firewall) %>
firewall_listed: <%= kubeListedSubjects({ manage_firewall, firewall_api_from, firewall_web_from, firewall_node_ports_from }, kube_is_server) %>
firewall_had: <%= kubeTableSubjects(vars.firewall_table_now?.stdout ?? '') %>
firewall_loaded_subjects: <%= kubeTableSubjects(vars.firewall_loaded?.stdout ?? '') %>
firewall_is_on_trial: <%= firewall_loaded_subjects.includes('api') && !firewall_had.includes('api') %>
firewall_own_addresses: <%= (facts.network?.interfaces ?? []).flatMap(link => [...link.ipv4, ...link.ipv6]) %>
firewall_is_public: <%= kubeHasPublicAddress([...firewall_own_addresses, ...firewall_external_ips, kube_addresses[inventory_hostname] ?? ''], firewall_networks) %>
firewall_may_restrict: <%= firewall_listed.length > 0 || (firewall_close_overlay ?? firewall_is_public) %>
firewall_has_overlay: <%= kubeOverlayPorts(kube_ports).length > 0 %>
firewall_is_exposed: <%= firewall_is_public && firewall_kinds.length === 0 && firewall_has_overlay %>
firewall_keeps_overlay_open: <%= kubeKeepsOverlayOpen(firewall_seen, hostvars) %>
firewall_closes_overlay: >-
  <%= (firewall_close_overlay ?? (firewall_had.includes('overlay') || (firewall_is_exposed && kube_installed.role === null && !firewall_keeps_overlay_open))) && firewall_has_overlay %>
firewall_closes_more: true
firewall_wanted: "<%= facts.init === 'systemd' ? kubeWithOverlay(firewall_listed, firewall_closes_overlay) : [] %>"
firewall_subjects: <%= firewall_wanted.filter(subject => firewall_closes_more || kube_installed.role === null || firewall_had.includes(subject)) %>
# On a host that cannot have the table, an active firewall enforces the list of the API.
firewall_guards_api: <%= firewall_kinds.length > 0 && (facts.init !== 'systemd' || facts.firewall.nftables === 'absent') %>
firewall_needs_table: <%= firewall_listed.filter(subject => subject !== 'api' || !firewall_guards_api) %>
firewall_expected: <%= kubeWithOverlay(firewall_needs_table, (firewall_close_overlay ?? firewall_is_exposed) && firewall_has_overlay) %>
firewall_closings: <%= kubeClosings(ansible_play_hosts, hostvars, 'will') %>
# A run that asks nothing shows its plan once the hosts are prepared, and so after the ports have closed.
firewall_planned_closings: "<%= ansible_check_mode ? firewall_closings : kubeClosings(ansible_play_hosts, hostvars, 'now') %>"
firewall_required: <%= kubeRequiringSettings(firewall_listed, firewall_kinds.length > 0, firewall_close_overlay === true && firewall_has_overlay) %>
firewall_can_load: <%= vars.firewall_loadable?.stdout !== '' %>

# The API also knows the nodes that the run has not read, or that the inventory lacks.
firewall_api_addresses: <%= kube_known_nodes.flatMap(node => node.addresses).filter(address => !firewall_gone.includes(address)) %>
firewall_node_sources: <%= kubeNodeSources(firewall_all_peers, firewall_networks, firewall_api_addresses) %>

# The nodes outside the run that may have a table. The survey has already asked the servers.
firewall_unread: <%= firewall_listed_peers.filter(peer => peer.facts === null).map(peer => peer.host) %>
firewall_excluded: <%= firewall_unread.filter(host => !ansible_play_hosts_all.includes(host) && !groups.tsplay_skipped?.includes(host)) %>
firewall_outside: <%= firewall_excluded.filter(host => kube_answering.includes(host) || firewall_may_restrict || firewall_has_public_node) %>
firewall_joins_outside: <%= kube_installed.role === null && firewall_outside.length > 0 %>
firewall_has_public_node: <%= kubeHasPublicAddress(firewall_node_sources.addresses.map(source => source.split('/')[0]), firewall_networks) %>

# Arguments of nftables.sh.
firewall_open_arguments: >-
  <%= [firewall_comment, firewall_open_file, (vars.firewall_plan?.nftables?.open ?? []).join('\n')].map(quote).join(' ') %>

# The results of the tasks that change rules.
firewall_updates: [firewall_ufw_update, firewall_firewalld_update, firewall_nft, firewall_opened]
