- name: Wait until every node has a pod CIDR
  kube_list: { resource: nodes, fields: [spec.podCIDR, status.addresses], required: true, kubectl: <%= kubeadm_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  until: kubeadm_pod_subnets.nodes?.every(node => node.spec?.podCIDR) === true
  retries: <%= kubeadm_timeout %>
  delay: 1
  register: kubeadm_pod_subnets

- name: Read the CNI versions that the bridge plugin supports
  inspect: { script: 'CNI_COMMAND=VERSION /opt/cni/bin/bridge </dev/null 2>/dev/null || true' }
  register: kubeadm_cni_versions

- name: Create the CNI configuration directory
  file: { path: /etc/cni/net.d, state: directory }

- name: Write the routes and the CNI configuration
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0644' }
  loop: <%= kubeadmBridgeFiles(kubeadm_pod_subnets.nodes, kubeadm_node_name, kubeadm_pod_subnet, kubeadm_cni_versions.stdout) %>
  loop_control: { label: <%= item.dest %> }
  register: kubeadm_routes

- name: Install the pod route service
  copy: { src: <%= item.src %>, dest: <%= item.dest %>, mode: '0644' }
  loop:
    - { src: routes.sh, dest: /etc/kubernetes/tsplay/routes.sh }
    - { src: tsplay-pod-routes.service, dest: /etc/systemd/system/tsplay-pod-routes.service }
  loop_control: { label: <%= item.dest %> }
  register: kubeadm_routes_service

- name: Apply the routes
  systemd:
    name: tsplay-pod-routes
    enabled: true
    state: "<%= kubeadm_routes.changed || kubeadm_routes_service.changed ? 'restarted' : 'started' %>"
    daemon_reload: <%= kubeadm_routes_service.changed %>
