# Derived variables; do not set them. With another distribution, all host lists are empty.
kubeadm_agent_hosts: "<%= kube_distribution === 'kubeadm' ? (groups[agent_group] ?? []).filter(host => !kubeadm_servers.includes(host)) : [] %>"
kubeadm_hosts: <%= [...kubeadm_servers, ...kubeadm_agents] %>
# The options of restore.yaml that are set. A play's hosts see group variables only through hostvars.
kubeadm_restore_sources: <%= ['snapshot', 'backup'].filter(name => (vars[name] ?? hostvars[kubeadm_servers[0]]?.[name]) !== undefined) %>
kubeadm_runs_pods: <%= kubeadm_schedulable ?? (kubeadm_agent_hosts.length === 0 || group_names.includes(agent_group)) %>

# The separate etcd hosts, and those hosts together with their clients. All are empty if tsplay runs no such etcd.
kubeadm_etcd_layout: <%= kubeadmEtcdGroup(kubeadm_servers, kubeadm_nodes, groups, hostvars) %>
kubeadm_etcd_addresses: <%= kubeadm_etcd_layout.addresses %>
kubeadm_etcd_hosts: <%= Object.keys(kubeadm_etcd_addresses) %>
kubeadm_etcd_users: "<%= kubeadm_etcd_hosts.length > 0 ? [...kubeadm_servers, ...kubeadm_etcd_hosts] : [] %>"
# An external etcd has no default backups.
kubeadm_schedule: >-
  <%= kubeBackupSchedule(kubeadm_has_etcd || kubeadm_has_etcd_hosts || vars.kubeadm_backup_schedule ? { interval: vars.cluster_backup_interval, retention: vars.cluster_backup_retention, command: vars.cluster_backup_command, calendar: vars.kubeadm_backup_schedule } : { interval: 'off' }) %>
kubeadm_has_etcd_hosts: <%= kubeadm_etcd_hosts.length > 0 && !kubeadmJoinedStacked(kube_own_facts) %>

# The node's own settings if tsplay has not configured it (Found in lib/kubeadm/found.ts), or null. They override the inventory.
kubeadm_found: <%= kube_own_facts?.kubeadm?.found ?? null %>
# The recorded state of this host, or the initial state that the adoption has computed in this run.
kubeadm_state: <%= vars.kubeadm_adoption?.states?.[inventory_hostname] ?? facts.kubeadm.state %>
kubeadm_is_joined: <%= facts.kubeadm.foreign || facts.kubeadm.state.joined !== undefined %>
# A node keeps the name that it joined with, also if the host name changes.
kubeadm_wanted_name: <%= (kubeadm_hostname ?? kubeadmJoinedName({ kube_own_facts }) ?? facts.hostname).toLowerCase() %>
kubeadm_bin: "<%= kubeadm_install === 'packages' ? '/usr/bin' : kubeadm_bin_dir %>"
kubeadm_port_in_use: <%= (kubeadm_found && (kubeadm_found.port ?? hostvars[kubeadm_servers[0]].kubeadm_found?.port)) ?? kubeadm_listen_port %>
kubeadm_etcd_dir: <%= kube_own_facts?.kubeadm?.etcd_dir ?? kubeadmEtcdDir(kubeadm_cluster_config) %>

# The pause image that kubeadm lists on a host whose release changes; otherwise empty.
kubeadm_pause_image: <%= vars.kubeadm_listed_images?.stdout_lines?.find(image => image.includes('/pause:')) ?? '' %>
# Proxy and registry settings use the same inventory variables as with k3s.
kubeadm_download_environment: <%= vars.extra_install_envs ?? vars.proxy_env ?? {} %>
kubeadm_registries: "<%= (typeof vars.registries_config_yaml === 'string' ? fromYaml(vars.registries_config_yaml) : vars.registries_config_yaml) ?? {} %>"
kubeadm_has_external_ca: <%= toBool(hostvars[kubeadm_servers[0]].kubeadm_external_ca ?? false) %>
kubeadm_url: <%= kubeUrl({ api_endpoint, api_port }) %>
# The addresses of this node, comma-separated for dual stack.
kubeadm_node_ip: <%= cluster_node_ip ?? kubeadmDefaultAddress({ facts, kube_addresses, inventory_hostname, api_vip }) %>

kubeadm_encrypts: <%= kubeadm_encrypt_secrets ?? vars.kubeadm_backup_encrypts ?? kubeadmEncrypts(kubeadm_servers, hostvars, kubeadm_cluster_config) %>
kubeadm_cluster_document: >-
  <%= kubeadmClusterDocument({
    kubeadm_cluster_config, kubeadm_url, api_vip, kubeadm_pod_subnet, kubeadm_service_subnet, kubeadm_dns_domain, kubeadm_image_repository,
    kubeadm_encrypt_secrets: kubeadm_encrypts, kubeadm_etcd_addresses
  }) %>
# All settings that determine the configuration of this node (NodeSettings in lib/kubeadm/types.ts).
kubeadm_settings:
  server: <%= kube_is_server %>
  name: <%= kubeadm_wanted_name %>
  addresses: <%= kubeadm_node_ip %>
  advertise: <%= kubeadm_advertise_address %>
  port: <%= kubeadm_listen_port %>
  release: <%= kubeadm_release %>
  socket: <%= kubeadm_runtime_wanted %>
  driver: <%= kube_cgroup_driver %>
  install: <%= kubeadm_install %>
  bin: <%= kubeadm_bin %>
  network: <%= kubeadm_pod_network %>
  encrypts: <%= kubeadm_encrypts %>
  externalCa: <%= kubeadm_has_external_ca %>
  cluster: <%= kubeadm_cluster_document %>
  proxy: <%= kubeadm_proxy_config %>
  kubelet: >-
    <%= kubeadmWithResolver({ kubelet: kubeadm_kubelet_config, kubeletArgs: kubeadm_kubelet_args, patches: kubeadm_patches }, facts.kubeadm) %>
  kubeletArgs: <%= kubeadm_kubelet_args %>
  patches: <%= kubeadmPatches(kubeadm_patches, kubeScalesDns(kubeadm_servers, hostvars)) %>
  files: <%= kubeadm_files %>
  ignoredChecks: <%= kubeadm_ignore_preflight_errors %>
  timeout: <%= kubeadm_timeout %>
  labels: <%= kubeKubeletLabels({ kube_wanted_labels }) %>
  taints: >-
    <%= kubeWantedTaints({ cluster_node_taints, kube_own_taints }) ?? [] %>
# The state that this host should have after the run (NodeState in lib/kubeadm/types.ts).
kubeadm_wanted: <%= kubeadmWantedState({ kubeadm_settings }) %>

kubeadm_ready_timeout: <%= kubeadm_timeout %>

# This host for the module kubeadm_plan, whose result is kubeadm_plan.
kubeadm_planned_host: >-
  <%= kubeadmPlannedHost({ inventory_hostname, facts, kubeadm_state, kubeadm_wanted, kubeadm_node_name, kubeadm_node_ip, kubeadm_settings }) %>
kubeadm_api_host: <%= vars.kubeadm_plan?.api_host ?? vars.kube_api_host ?? kubeadm_servers[0] %>
kubeadm_datastore_dir: <%= kubeadm_etcd_dir %>
kubeadm_installation: { bin: <%= kubeadm_paths.bin %>, kubectl: <%= kubeadm_kubectl %>, etcd_dir: <%= kubeadm_etcd_dir %>, timeout: <%= kubeadm_timeout %> }

kubeadm_airgap_root: <%= kubeControllerPath(vars.airgap_dir ?? '.', vars.inventory_dir ?? '.') %>

# --server selects the local API server, because admin.conf points to api_endpoint.
# PATH lists several directories, because a task may be delegated to a server with a different installation method.
kubeadm_kubectl_argv:
  - env
  - PATH=<%= unique([kubeadm_paths.bin, '/usr/local/bin', '/usr/bin']).join(':') %>
  - kubectl
  - --kubeconfig=/etc/kubernetes/admin.conf
  - --server=https://127.0.0.1:<%= kubeadm_port_in_use %>
  - --tls-server-name=kubernetes
  - --cache-dir=/run/tsplay-kubeadm/cache
