# The kubeadm values of the variables that shared roles read as kube_NAME. See roles/kube_common/vars/main/record.yaml.
kubeadm_servers: "<%= kube_distribution === 'kubeadm' ? groups[server_group] : [] %>"
kubeadm_agents: <%= kubeadm_agent_hosts.filter(host => !kube_spare.includes(host)) %>
kubeadm_nodes: <%= [...kubeadm_servers, ...kubeadm_agent_hosts] %>
kubeadm_api_servers: <%= kubeadm_servers %>
kubeadm_etcd_servers: <%= kubeadm_servers %>
kubeadm_has_etcd: <%= !kubeadm_external_database %>
kubeadm_external_database: <%= kubeadm_found?.external_etcd ?? (kubeadm_has_etcd_hosts || hostvars[kubeadm_servers[0]].kubeadm_cluster_config.etcd?.external !== undefined) %>
kubeadm_is_node: true
kubeadm_node_name: <%= kubeadm_found?.name ?? kubeadm_wanted_name %>
kubeadm_default_endpoint: <%= kube_addresses[kubeadm_servers[0]].split(',')[0] %>
kubeadm_default_port: <%= kubeadm_listen_port %>
kubeadm_default_name: kubernetes

kubeadm_kubectl: <%= kubeadm_kubectl_argv.join(' ') %>
kubeadm_kubectl_host: "<%= kube_answering.includes(inventory_hostname) ? inventory_hostname : kubeadm_api_host %>"
kubeadm_unit: kubelet
kubeadm_units: [kubelet]

kubeadm_paths:
  config: /etc/kubernetes/tsplay
  config_file: /etc/kubernetes/kubelet.conf
  bin: <%= kubeadm_found?.bin ?? kubeadm_bin %>
  host_record: /etc/kubernetes/tsplay/host
  kubeconfig: /etc/kubernetes/admin.conf
kubeadm_data_dir: /var/lib/kubelet
kubeadm_cni_dirs: { bin: /opt/cni/bin, conf: /etc/cni/net.d }

kubeadm_authorities:
  dir: /etc/kubernetes/pki
  names: "<%= ['ca', 'front-proxy-ca', ...kubeadm_has_etcd ? ['etcd/ca'] : []] %>"
  # The controller manager rejects a CA file with more than one certificate.
  chains: false
  service_key: sa.key
  service_public_key: sa.pub
  advice: With kubeadm, only a new cluster can get other CAs
kubeadm_ports: <%= kubeadmPorts({ kube_is_server, kubeadm_has_etcd, kubeadm_listen_port, kubeadm_pod_network }) %>
kubeadm_networks: <%= kubeadmNetworks({ kubeadm_cluster_document, kubeadm_pod_network }) %>
kubeadm_kubelet:
  args: <%= kubeadmKubeletFlags({ kubeadm_kubelet_args, kubeadm_kubelet_config }) %>
  node_ip: <%= cluster_node_ip %>
  external_ip: null
kubeadm_own_network: <%= kubeadmOwnNetwork(facts.kubeadm) %>
kubeadm_host_ports: { ports: [], conflict: '' }

kubeadm_runtime_default: <%= kubeadmDefaultRuntime({ kube_own_facts }) %>
kubeadm_runtime: { query: [], packages: [], pause_image: <%= kubeadm_pause_image %>, pause_follows_release: true }
kubeadm_runtime_wanted: <%= kubeadmSocket(container_runtime) %>

kubeadm_requested_release: <%= kubeadm_release %>
kubeadm_release: <%= kubeadm_version?.replace(/^v?/, 'v') ?? null %>

kubeadm_host_files: []
kubeadm_host_packages: <%= kubeadmHostPackages({ facts, kubeadm_install }) %>

kubeadm_own_labels: "<%= kube_is_server ? { 'node-role.kubernetes.io/control-plane': '' } : {} %>"
kubeadm_own_taints: "<%= kube_is_server ? { 'node-role.kubernetes.io/control-plane:NoSchedule': !kubeadm_runs_pods } : {} %>"
