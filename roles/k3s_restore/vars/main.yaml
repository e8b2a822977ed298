k3s_lost: <%= lost.filter(host => host !== '') %>
k3s_restore_servers: <%= k3s_servers.filter(host => !k3s_lost.includes(host)) %>
k3s_restore_answering: <%= kube_answering.filter(host => k3s_restore_servers.includes(host) && ansible_play_hosts_all.includes(host)) %>
k3s_servers_with_data: <%= k3s_restore_servers.filter(host => hostvars[host].facts.k3s.datastore !== null || k3s_restore_answering.includes(host)) %>
# The server that the data is restored on. The other servers then join it.
k3s_restore_server: <%= from ?? k3s_snapshot?.host ?? k3s_restore_servers[0] %>
k3s_is_restore_server: <%= inventory_hostname === k3s_restore_server %>
# The first server whose API comes back up. etcd-only servers may start before it.
k3s_restore_api_host: <%= [k3s_restore_server, ...k3s_restore_servers].find(host => k3s_api_servers.includes(host)) ?? null %>
k3s_starts_before_api: <%= k3s_server_role === 'etcd' && k3s_restore_api_host !== k3s_restore_server %>

# Restoring to empty hosts.
k3s_new_servers: <%= k3s_restore_servers.filter(host => hostvars[host].k3s_is_new_server) %>
k3s_has_new_servers: <%= k3s_new_servers.length > 0 %>
k3s_new_release: <%= k3s_restore_release ?? hostvars[k3s_restore_server].facts.k3s.installed ?? hostvars[k3s_restore_server].k3s_inventory_release %>
k3s_compared_settings: "<%= facts.k3s.role === null ? k3sMasked(k3s_next.settings) : facts.k3s.settings %>"
k3s_new_token: "<%= k3s_is_restore_server ? (k3s_token_given ? k3s_restore_password : '') : hostvars[k3s_restore_server].k3s_restored_token.text.trim() %>"
k3s_new_config: >-
  <%= k3sServerConfig({
    k3s_server_token: k3s_new_token, k3s_joins: !k3s_is_restore_server, k3s_join_url: k3s_restored_url,
    k3s_starts_etcd: k3s_is_restore_server && k3s_restore_kind === 'etcd', k3s_wanted_config
  }) %>
# The URL that a node joins after the restore, if it is new or its server is lost.
k3s_restored_url: "<%= kube_endpoint_server === null ? k3s_url : kube_is_server ? k3s_rejoin_url : k3sUrl(k3s_restored_address, api_port) %>"
k3s_restored_address: <%= kube_addresses[k3s_restore_api_host].split(',')[0] %>
k3s_joins_lost_server: <%= k3sJoinsLostServer(facts.k3s, k3s_restored_names, k3s_former_addresses) %>
k3s_restored_names: <%= [...k3s_restore_servers.flatMap(host => kube_server_names[host]), ...k3sNodeAddresses(k3s_restore_servers, hostvars)] %>
k3s_former_addresses: <%= [...k3s_lost.flatMap(host => kube_server_names[host]), ...k3s_restore_manifest?.origin?.addresses ?? []] %>

# Restoring from a backup.
k3s_backup_path: >-
  <%= backup === null ? '' : kubeOptionPath(backup, vars.inventory_dir) %>
k3s_restore_manifest: >-
  <%= backup === null ? null : fromJson(hostvars[k3s_restore_server].k3s_manifest_file.text) %>
k3s_backup_damaged: >-
  <%= (vars.k3s_backup_stats?.results ?? []).filter(result => result.stat.checksum !== result.item.sha256).map(result => result.item.name) %>
k3s_restore_data: >-
  <%= k3s_restore_manifest?.files.map(file => file.name).find(name => /^(snapshot|db\.tar)/.test(name)) ?? '' %>

# Restoring from a k3s snapshot.
k3s_snapshot_dir: <%= k3s_settings['etcd-snapshot-dir'] ?? k3s_data_dir + '/server/db/snapshots' %>
k3s_snapshot_servers: <%= k3sSnapshotServers({ k3s_restore_servers, hostvars, k3s_snapshot_dir }, k3s_download_dir) %>
k3s_snapshot_nodes: >-
  <%= k3s_servers.map(host => ansible_play_hosts.includes(host) ? hostvars[host].k3s_node_name : host.toLowerCase()) %>
k3s_snapshot: >-
  <%= snapshot === null ? null : hostvars[k3s_restore_servers[0]].k3s_snapshot_choice?.chosen ?? null %>
k3s_snapshot_token_path: <%= hostvars[k3s_restore_servers[0]].k3s_snapshot_choice?.token_file ?? null %>
# Whether tsplay has the keys of the bucket. Otherwise k3s downloads the snapshot, during its reset.
k3s_reads_bucket: <%= k3sHasBucketKeys(k3s_bucket_settings) %>
k3s_unread_secret: "<%= k3s_bucket_settings.bucket === undefined ? k3s_bucket_secret_name : null %>"
k3s_restore_downloads: <%= k3s_snapshot?.host === null && k3s_reads_bucket %>
k3s_download_dir: <%= k3s_restore_upload_dir %>/s3
k3s_restore_s3_settings: >-
  <%= k3s_restore_source === 's3' ? Object.fromEntries(Object.entries(k3s_bucket_settings).map(([key, value]) => ['etcd-s3-' + key, value])) : {} %>

k3s_restore_kind: <%= k3s_restore_manifest?.datastore ?? k3s_snapshot?.datastore ?? 'etcd' %>
k3s_restore_source: "<%= from !== null ? 'own' : k3s_snapshot?.host === null && !k3s_restore_downloads ? 's3' : 'file' %>"
k3s_restore_release: <%= k3s_restore_manifest?.version ?? k3s_snapshot?.release ?? null %>
k3s_restore_changes_release: <%= k3sRestoreSwitches({ k3s_restore_release, kube_is_server, facts }) %>
k3s_restore_upload_dir: <%= k3s_data_dir %>/server/tsplay-restore
k3s_restore_time: >-
  <%= k3s_restore_manifest?.time ?? (k3s_snapshot === null ? null : new Date(k3s_snapshot.time * 1000).toISOString().slice(0, 19) + 'Z') %>
k3s_restore_id: >-
  <%= from !== null ? 'from-' + from : k3s_restore_manifest?.time ?? 'snapshot-' + k3s_snapshot.name %>
k3s_restore_suffix: before-<%= k3s_restore_id.replaceAll(':', '') %>
k3s_restore_source_path: >-
  <%= backup !== null ? k3s_restore_upload_dir + '/' + k3s_restore_data : (k3s_restore_downloads ? k3s_download_dir + '/' : '') + (k3s_snapshot?.path ?? '') %>
# The arguments of reset-etcd.sh.
k3s_etcd_reset_args:
  - <%= k3s_binary_path %>
  - <%= k3s_data_dir %>
  - "<%= facts.init === 'openrc' ? k3s_config_dir + '/k3s.env' : systemd_dir + '/k3s.service.env' %>"
  - <%= k3s_restore_source %>
  - <%= k3s_restore_source_path %>

k3s_restore_progress_file: <%= k3s_config_dir %>/.tsplay-restore
k3s_restore_progress: <%= k3sRestoreProgress(k3s_restore_id, k3s_servers, hostvars) %>
k3s_restore_stage: <%= k3s_restore_progress[inventory_hostname]?.stage ?? 'none' %>
k3s_restore_resumes: <%= Object.keys(k3s_restore_progress).length > 0 %>
# Also stop a server that already has the new data but is not active, because it may be in a restart loop.
k3s_restore_needs_stop: <%= !['reset', 'aside'].includes(k3s_restore_stage) || facts.k3s.service !== 'active' %>

# The token that encrypts the restored data, in the form K10<CA hash>::server:<password>.
k3s_restore_token: <%= k3sRestoreToken({ k3s_given_token, hostvars, k3s_restore_server }) %>
k3s_restore_password: <%= (k3s_restore_token ?? '').replace(/^K10[0-9a-f]*::[^:]*:/, '') %>
# The user-supplied token. Its CA hash may be missing, and is corrected later.
k3s_given_token: "<%= k3sGivenToken({ hostvars, k3s_restore_server, k3s_current_token }, k3s_takes_inventory_token ? `${token}` : undefined) %>"
k3s_takes_inventory_token: <%= snapshot !== null && k3s_token_given && k3s_snapshot_token_path === null %>
# K10<CA hash>, available once the restored server is running.
k3s_restored_hash: <%= /^K10[0-9a-f]+/.exec(hostvars[k3s_restore_server].k3s_restored_token?.text ?? '')?.[0] ?? null %>
k3s_current_token: <%= k3sPresentToken({ k3s_restore_resumes, hostvars, k3s_restore_server, k3s_servers }) %>
# Stores the token from before the restore, because after an interruption some nodes already have the new one.
k3s_kept_token: <%= k3s_config_dir %>/.tsplay-restore-token
k3s_restore_changes_ca: >-
  <%= k3s_restore_token !== null && k3s_current_token !== null && k3s_restore_token.split('::')[0] !== k3s_current_token.split('::')[0] %>
k3s_token_risk: "<%= from === null ? k3sTokenRisk(k3s_restore_token, k3s_current_token) : null %>"
k3s_token_changes: <%= k3sTokenChanges({ k3s_restore_token, k3s_current_token, k3s_servers, hostvars }) %>
# Whether the restored data needs secrets-encryption. Null if the cluster keeps its own data.
k3s_restore_encrypts: <%= fromJson(hostvars[k3s_restore_server].k3s_restored_encryption?.stdout ?? 'null') %>
# Use the restored server's own address, because the cluster endpoint may route to a server that is down.
k3s_rejoin_url: <%= k3sUrl(k3sCertifiedAddress(kube_addresses[k3s_restore_server], k3s_restore_server, hostvars), k3s_listen_port) %>
k3s_rejoin_problem: <%= k3sRejoinProblem({ facts, inventory_hostname, k3s_restore_server, kube_server_names }) %>
k3s_rejoin_file: <%= k3s_config_dir %>/config.yaml.d/99-tsplay-rejoin.yaml

k3s_restored_nodes: <%= k3sRestoredNodes(vars.k3s_nodes_after, kube_inventory_hosts.filter(host => !k3s_lost.includes(host.name)), hostvars) %>
k3s_stale_nodes: <%= k3s_restored_nodes.stale %>
k3s_deletes_stale: <%= delete_stale && k3s_restored_nodes.is_certain %>

# Messages.
k3s_restore_roles_problem: >-
  <%= k3sRestoreRolesProblem({ k3s_restore_server, k3s_restore_api_host, k3s_restore_kind, k3s_servers, hostvars }) %>
k3s_backup_problem: <%= k3sBackupProblem({ k3s_restore_manifest, cluster_context, k3s_backup_damaged, k3s_servers, k3s_restore_target, other_cluster }, k3s_fits_backup) %>
k3s_backup_is_usable: "<%= k3sBackupProblem({ k3s_restore_manifest, cluster_context, k3s_backup_damaged, k3s_servers, k3s_restore_target, other_cluster: true }) === null %>"
k3s_fits_backup: <%= kubeNodesFitBackup(k3s_backup_path, k3s_nodes, hostvars) %>
k3s_restore_target: <%= kubeBackupOrigin(facts.k3s.cluster, { ansible_inventory_sources, kube_servers, kube_addresses }) %>
k3s_restore_report: >-
  <%= k3sRestoreReport({
    skips: kubeSilentHosts(kube_agents, hostvars).length > 0,
    from, k3s_restore_time, k3s_stale_nodes, delete_stale: k3s_deletes_stale, k3s_restore_token, k3s_token_given, token, k3s_server_data_dir,
    k3s_restore_server, k3s_restore_release, k3s_version, k3s_has_new_servers, k3s_token_risk
  }) %>
# The tokens that the servers had before the restore.
k3s_replaced_tokens: <%= k3sReplacedTokens({ k3s_current_token, k3s_servers, hostvars }) %>
