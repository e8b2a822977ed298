# The k3s values that shared roles read as kube_NAME. roles/kube_common/vars/main/record.yaml documents each of them.
# Servers in upgrade order: etcd-only servers first, control-plane-only servers last.
k3s_servers: "<%= kube_distribution === 'k3s' ? k3sServers({ groups, server_group, hostvars }) : [] %>"
k3s_agents: <%= k3s_agent_hosts.filter(host => !kube_spare.includes(host)) %>
# Includes spare hosts, so that resizing a pool does not change the configuration of other nodes.
k3s_nodes: <%= unique([...k3s_servers, ...k3s_agent_hosts]) %>
k3s_api_servers: <%= k3s_servers.filter(host => (hostvars[host].k3s_server_role ?? 'all') !== 'etcd') %>
k3s_etcd_servers: <%= k3s_servers.filter(host => (hostvars[host].k3s_server_role ?? 'all') !== 'control-plane') %>
k3s_has_etcd: <%= k3s_found_datastore === 'etcd' || (k3s_wants_etcd && !(k3s_keeps_settings && k3s_found_datastore === 'sqlite')) %>
k3s_external_database: >-
  <%= use_external_database || k3s_datastore_endpoint !== null || k3s_server_settings['datastore-endpoint'] !== undefined %>
# An agentless server is not a Kubernetes node.
k3s_is_node: <%= !(kube_is_server && (k3s_agentless || k3s_settings['disable-agent'] === true)) %>
k3s_node_name: <%= k3sNodeName({ k3s_settings, k3s_actual, kube_own_facts }) ?? facts.hostname.toLowerCase() %>
k3s_default_endpoint: <%= vars.k3s_registration_address ?? vars.master_ip ?? kube_addresses[k3s_api_servers[0] ?? k3s_servers[0]]?.split(',')[0] %>
k3s_default_port: 6443
k3s_default_name: k3s-ansible

k3s_kubectl: <%= k3s_binary_path %> kubectl
k3s_kubectl_host: >-
  <%= k3s_api_servers.includes(inventory_hostname) ? inventory_hostname : k3s_live_api_servers[0] ?? k3s_api_servers[0] ?? k3s_first_server %>
k3s_unit: >-
  <%= k3s_keeps_settings ? k3s_actual.unit : kube_is_server ? 'k3s' : 'k3s-agent' %>
k3s_units: <%= unique(['k3s', 'k3s-agent', k3s_actual?.unit ?? 'k3s']) %>

k3s_paths:
  config: <%= k3s_config_dir %>
  config_file: <%= k3s_config_dir %>/config.yaml
  bin: <%= k3s_bin_dir %>
  host_record: <%= k3s_host_record %>
  kubeconfig: <%= k3s_config_dir %>/k3s.yaml
k3s_data_dir: <%= k3s_settings['data-dir'] ?? '/var/lib/rancher/k3s' %>
k3s_cni_dirs: { bin: '<%= k3s_data_dir %>/data/cni', conf: '<%= k3s_data_dir %>/agent/etc/cni/net.d' }

k3s_authorities:
  dir: <%= k3s_data_dir %>/server/tls
  names: [server-ca, client-ca, request-header-ca, etcd/server-ca, etcd/peer-ca]
  chains: true
  service_key: service.key
  service_public_key: null
  advice: "To replace them, run <%= tsplayCommand('certificates', { ca_dir: 'DIRECTORY' }) %>"
k3s_ports: <%= k3sPorts({ k3s_network }) %>
k3s_networks:
  pods: <%= k3s_cluster_cidrs %>
  services: <%= k3s_service_cidrs %>
  node_subnets: <%= k3s_has_flannel %>
  node_ports: <%= k3s_server_settings['service-node-port-range'] ?? '30000-32767' %>
  domain: <%= k3s_server_settings['cluster-domain'] ?? 'cluster.local' %>
  manager_args: <%= [k3s_server_settings['kube-controller-manager-arg'] ?? []].flat() %>
k3s_kubelet:
  args: <%= [k3s_settings['kubelet-arg'] ?? []].flat() %>
  node_ip: <%= k3s_settings['node-ip'] ?? null %>
  external_ip: <%= k3s_settings['node-external-ip'] ?? null %>
k3s_own_network: <%= k3sOwnNetwork(k3s_settings, facts.k3s) %>
k3s_host_ports:
  ports: "<%= k3s_serves_traefik ? ['80/tcp', '443/tcp'] : [] %>"
  conflict: 'would lose its traffic to Traefik: add traefik or servicelb to k3s_disable, or set k3s_servicelb: true only for other hosts'

k3s_runtime_default: "<%= k3s_settings['docker'] === true ? 'docker' : 'k3s' %>"
k3s_runtime:
  query: [<%= k3s_binary_path %>, crictl, info]
  packages: "<%= vars.k3s_snapshotter === 'fuse-overlayfs' ? ['fuse-overlayfs'] : [] %>"
    # The air-gap archive does not include the default pause image of external runtimes.
  pause_image: "<%= vars.airgap_dir ? k3sPauseImage(vars.k3s_archive_manifest?.stdout ?? '') : '' %>"
k3s_runtime_wanted: <%= k3sRuntimeWanted({ k3s_node_config, k3s_args }) %>

k3s_requested_release: <%= k3s_version %>
# The target release, in order of precedence: k3s_version, the servers' release, the channel's release, the installed release.
k3s_release: <%= k3s_version ?? vars.k3s_inherited_release ?? vars.k3s_held_release ?? k3s_channel_release ?? vars.facts.k3s.installed ?? null %>

k3s_host_files:
  - path: <%= k3s_config_dir %>/config.yaml.d/05-tsplay-host.yaml
    mode: '0600'
    lines: "<%= Object.entries(k3s_host_settings).map(([key, value]) => `${key}: ${value}`) %>"
  - path: <%= systemd_dir %>/<%= k3s_unit %>.service.d/10-tsplay-selinux.conf
    mode: '0644'
    lines: "<%= vars.node_prep_is_selinux ? ['[Service]', 'ExecStartPre=-/sbin/restorecon -F ' + k3s_binary_path] : [] %>"
k3s_host_packages: "<%= vars.node_prep_is_selinux && !k3s_skips_selinux ? ['container-selinux', 'k3s-selinux'] : [] %>"

k3s_own_labels: <%= k3s_servicelb_labels %>
k3s_own_taints: {}
