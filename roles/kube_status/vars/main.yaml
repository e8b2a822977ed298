# Servers of this run whose service is active; with --limit there may be none. An API that the survey found down is not asked again.
kube_status_running: >-
  <%= kube_status_candidates.filter(host => /^state active$/m.test(hostvars[host].kube_status_probe?.stdout ?? '')) %>
kube_status_candidates: "<%= kube_answering.length > 0 ? kube_answering : kube_servers.filter(host => !hostvars[host].kube_cluster_info?.down) %>"
kube_status_first_server: <%= kube_status_running[0] ?? null %>
kube_status_answered: <%= kubeStatusAnswered(kube_status_running, hostvars) %>
kube_status_items: <%= kubeStatusItems(kube_status_answered, hostvars) %>
kube_status_request:
  # The Leases matter only for nodes whose host is unreachable or unknown.
  leases: <%= kube_answers.length === 0 || kube_state.nodes.some(node => !ansible_play_hosts.includes(node.host)) %>
  kubectl: <%= kube_kubectl %>
  timeout: <%= 10 * cluster_timeout_factor %>
# Whether a server has answered that request, but none has listed the members for the survey.
kube_status_is_partial: <%= kube_answers.length === 0 && kube_status_answered !== null %>
kube_status_waits: <%= kubeAwaitedClaims(kube_status_items) %>
kube_status_ignored_values: <%= hostvars[kube_status_answered ?? inventory_hostname].kube_status_traefik?.before?.warnings ?? [] %>
kube_status_chart_problems: <%= [...hostvars[kube_status_answered ?? inventory_hostname].kube_status_charts?.problems ?? [], ...kube_status_ignored_values] %>
kube_status_schedules: <%= kubeScheduledBackups(kube_servers, hostvars) %>
kube_status_names: <%= kubeStatusNames(kube_status_items) %>
# Whether this host runs a registered kubelet.
kube_status_is_node: <%= kubeStatusIsNode({ kube_status_probe, kube_status_names, kube_node_name }) %>

kube_status_node: { unit: <%= kube_unit %>, runtime: <%= container_runtime %>, data_dir: <%= kube_data_dir %>, etcd: <%= kube_runs_etcd && !kube_cluster_info?.leaderless %> }

# The installed hosts of this run, and the ports of the others that this host needs.
kube_status_peers: <%= ansible_play_hosts.filter(host => hostvars[host].kube_own_facts?.[kube_distribution]?.role) %>
# Agents connect only to servers.
kube_status_servers: <%= kube_status_peers.filter(host => kube_servers.includes(host)) %>
kube_status_targets: "<%= kubeStatusTargets(inventory_hostname, kube_is_server ? kube_status_peers : kube_status_servers, kube_addresses, hostvars, kube_distribution) %>"

kube_status_other_server: "<%= kube_is_server ? '' : kubeOtherServer(facts[kube_distribution], kube_server_names) %>"

# The argument `hosts` of the module kube_status.
kube_status_hosts: <%= kubeStatusHosts({ kube_nodes, ansible_play_hosts_all, hostvars, kube_status_silent, kube_servers }) %>
kube_status_host:
  host: <%= inventory_hostname %>
  server: <%= kube_is_server %>
  installed_role: <%= kube_own_facts?.[kube_distribution]?.role ?? null %>
  look: <%= kube_status_probe.stdout %>
  node_name: <%= kube_node_name %>
  is_node: <%= kube_is_node %>
  digests: <%= vars.kube_digests ?? [] %>
  wanted: <%= kube_requested_release %>
  runtime: <%= container_runtime %>
  cgroups: <%= vars.cgroup_effective ?? {} %>
  blocked: "<%= vars.preflight_reach ? kubeBlockedPorts(kube_status_targets, vars.preflight_reach.stdout_lines) : [] %>"
  evidence: "<%= { ...kube_status_evidence, table: vars.firewall_state, deadServer: kubeDeadServer(kube_status_other_server, vars.preflight_reach?.stdout_lines ?? [], api_endpoint) } %>"
kube_status_evidence: <%= kubeStatusEvidence({ kube_probed, facts, kube_kubelet, kube_cluster_info, kube_distribution, cluster_network_check }, vars.ansible_host, vars.kube_status_log, vars.kube_status_cache) %>
kube_status_silent: { look: null, node_name: null, is_node: false, digests: [], wanted: null, runtime: '-', cgroups: {} }
