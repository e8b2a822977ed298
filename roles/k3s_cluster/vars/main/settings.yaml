# The k3s installation on this host (see lib/ownership/k3s/read.ts), or null until the host is read. Shards never run
# that role, because they cannot read other hosts.
k3s_actual: "<%= vars.kube_keeps_settings === undefined ? null : vars.kube_own_facts?.k3s ?? vars.kube_installation?.k3s ?? null %>"
k3s_installed_dir: "<%= k3s_actual?.role && k3s_actual.binary ? dirname(k3s_actual.binary) : null %>"
# Whether this run preserves the settings of the installed k3s.
k3s_keeps_settings: >-
  <%= vars.kube_keeps_settings === true && (k3s_actual?.role ?? null) !== null && !kube_joining.includes(inventory_hostname) %>
# Whether this run takes over the node from another installer.
k3s_is_adopted: <%= facts.k3s.role !== null && !facts.k3s.managed && !k3s_keeps_settings %>

# The k3s settings after this run, excluding those that tsplay derives. Roles base their decisions on these.
# Secrets read from the host are masked.
k3s_settings: "<%= k3s_keeps_settings ? k3s_actual.settings : vars.k3s_given_settings %>"
k3s_given_settings: <%= k3sGivenSettings({ k3s_user_config, k3s_args, k3s_environment_lines, k3s_actual }) %>
k3s_server_settings: >-
  <%= kube_is_server ? k3s_settings : hostvars[k3s_first_server]?.k3s_settings ?? {} %>
# Empty until facts are available, because the inventory may compute these lines from facts.
k3s_environment_lines: "<%= k3s_actual === null || vars.kube_own_facts === null ? [] : vars.k3s_environment_given %>"
# The lines of the service's environment file. The last line for a name wins.
k3s_environment_given: <%= k3sEnvironmentLines({ extra_install_envs, extra_service_envs }) %>

# The datastore found on the servers: etcd, sqlite, external, or null.
k3s_found_datastore: <%= k3s_servers.map(host => hostvars[host].k3s_actual?.datastore ?? null).find(kind => kind !== null) ?? null %>
# Whether an installed server uploads its snapshots.
k3s_uploads: <%= k3s_servers.some(host => hostvars[host].k3s_actual?.datastore === 'etcd' && hostvars[host].k3s_actual.settings['etcd-s3'] === true) %>
k3s_wants_etcd: <%= !k3s_external_database && (k3s_servers.length > 1 || k3s_server_settings['cluster-init'] === true) %>

# The desired config.yaml, excluding the token and the join URL, and the drop-in with the node's initial labels and taints.
k3s_wanted_config: "<%= kube_is_server ? vars.k3s_wanted_server_config : k3s_node_config %>"
# The encryption comes last, where a restore appends it.
k3s_wanted_server_config: "<%= { ...k3s_inventory_server_config, ...k3s_encryption_settings } %>"
k3s_inventory_server_config: >-
  <%= k3sServerSettings({ k3s_server_switches, k3s_node_config, k3s_disabled, k3s_apiserver_args, api_endpoint, api_vip, k3s_user_config }, k3s_snapshot_settings) %>
k3s_encryption_settings: >-
  <%= k3sEncryptionSettings({
    k3s_given_settings, k3s_external_database, servers: [...k3s_live_servers, ...k3s_servers], own: kube_own_facts?.k3s ?? null, hostvars
  }) %>
k3s_snapshot_settings: "<%= k3s_is_voter ? k3sSnapshotSettings(vars.cluster_backup_interval, vars.cluster_backup_retention) : {} %>"
k3s_timer_settings: "<%= { interval: vars.cluster_backup_interval, retention: vars.cluster_backup_retention, command: vars.cluster_backup_command } %>"
k3s_registration: "<%= { 'node-label+': kubeKubeletLabels({ kube_wanted_labels }), 'node-taint+': cluster_node_taints ?? [] } %>"
# The effective { settings, environment } after this run has configured the node.
k3s_next: <%= k3sNextSettings({ k3s_wanted_config, k3s_registration, k3s_args, k3s_environment_given, kube_own_facts }) %>
# The config keys from the inventory that the node does not use yet. If the release changes, all keys are treated as new.
k3s_new_keys: >-
  <%= Object.keys(k3s_user_config).filter(key => facts.k3s.installed !== k3s_release || !(key.replace(/\+$/, '') in facts.k3s.settings)) %>
