# A server whose API is expected to respond, or null if no cluster can be running.
k3s_api_host: <%= kube_api_host ?? k3sUpgradeApiHost({ k3s_api_servers, ansible_play_hosts, ansible_play_hosts_all, hostvars }) %>
# The server to read the cluster's settings from, even if all servers are stopped.
k3s_settings_host: >-
  <%= k3s_api_host ?? k3s_api_servers.find(host => ansible_play_hosts.includes(host) && hostvars[host].facts.k3s.role === 'server') ?? null %>
k3s_secrets_encryption_state: <%= vars.k3s_encryption_state?.stdout?.trim() ?? null %>
k3s_has_cluster: <%= k3s_api_host !== null || k3s_secrets_encryption_state !== 'new' %>
k3s_upgrade_backup_dir: <%= k3s_data_dir %>/server/tsplay
k3s_snapshot_name: before-<%= (k3s_release ?? '').replace(/[^A-Za-z0-9.]/g, '-') %>

# The hosts that this run updates to match the inventory. All others are left unchanged.
k3s_upgrade_hosts: <%= ansible_play_hosts %>
# The current and target release of each server in this run.
k3s_server_releases: <%= k3sServerReleases({ k3s_servers, k3s_upgrade_hosts, hostvars }) %>
# The releases of the servers outside this run, which do not change.
k3s_other_releases: <%= kubeOtherServers(kube_spec, kube_state, k3s_upgrade_hosts) %>

# What settings.yaml adds to a node that otherwise keeps its settings. A play that runs it sets k3s_adds_needed_settings.
k3s_needed_kubelet_args: "<%= k3s_may_add_settings ? k3sNeededKubeletArgs(k3s_kubelet_settings) : [] %>"
k3s_may_add_settings: <%= vars.k3s_adds_needed_settings === true && k3s_keeps_settings && k3s_is_node && k3s_release !== null %>
k3s_kubelet_settings:
  cgroup: <%= facts.cgroup?.version ?? null %>
  release: <%= k3s_release %>
  actual: <%= k3s_settings %>
  given: <%= k3s_given_settings %>

# Input for the k3s_upgrade_check module, describing this node and its servers.
k3s_upgrade_node:
  name: <%= inventory_hostname %>
  server: <%= kube_is_server %>
  etcd: <%= k3s_is_voter %>
  agent: <%= k3s_is_node %>
  from: <%= k3s_running %>
  to: <%= k3s_release %>
  cgroup: <%= facts.cgroup?.version ?? null %>
  kubelet_args: <%= [k3s_settings['kubelet-arg'] ?? [], k3s_needed_kubelet_args].flat() %>
  disabled: <%= [...k3s_disabled, ...[k3s_server_settings.disable ?? []].flat().flatMap(names => names.split(','))] %>
k3s_server_config: "<%= k3sMasked(k3s_keeps_settings ? k3s_settings : vars.k3s_next.settings) %>"
k3s_disabling: <%= k3sDisabling(facts.k3s.settings, k3s_server_config) %>
k3s_component_plan: <%= k3sComponentPlan(k3s_servers, hostvars, toBool(vars.discard_data ?? false)) %>
k3s_settings_server: "<%= k3s_settings_host === null ? null : hostvars[k3s_settings_host].k3s_actual %>"
k3s_upgrade_settings: >-
  <%= k3sUpgradeSettings({
    k3s_server_config, k3s_servers, inventory_hostname, ansible_play_hosts, hostvars, k3s_has_cluster, k3s_settings_host,
    k3s_settings_server, k3s_upgrade_hosts
  }) %>
# Skip the check on agents that tsplay manages, where the inventory is authoritative for all but the node name. A role mismatch is reported separately.
k3s_may_lose_settings: >-
  <%= facts.k3s.role === (kube_is_server ? 'server' : 'agent') && !k3s_keeps_settings && !k3s_is_known_agent %>
k3s_is_known_agent: <%= !kube_is_server && facts.k3s.managed && facts.k3s.node === k3s_node_name %>

k3s_enables_uploads: <%= k3s_is_voter && !k3s_keeps_settings && k3s_settings['etcd-s3'] === true && !k3s_uploads %>
k3s_server_token_text: <%= vars.k3s_tokens?.results?.[0]?.text?.trim() ?? null %>
k3s_token_problems: >-
  <%= k3sTokenProblems({ k3s_external_database, k3s_token_given, k3s_servers, k3s_server_token_text, token, k3s_api_host }) %>

# Whether the run begins with a snapshot, and the server that takes it.
k3s_upgrade_saves: <%= k3s_upgrade_snapshot && !k3s_external_database && k3sBeginsUpgrade(kube_state, k3s_server_releases, k3s_other_releases) %>
k3s_snapshot_host: <%= k3sSnapshotHost(kube_spec, kube_state, k3s_server_releases) %>
k3s_snapshot_host_dir: <%= hostvars[k3s_snapshot_host].k3s_data_dir %>/server
k3s_saved_token: <%= k3s_snapshot_host_dir %>/tsplay/token-<%= hostvars[k3s_snapshot_host].facts.k3s.installed %>
