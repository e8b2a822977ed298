- name: Wait until every node has a pod CIDR
  command:
    argv: <%= [...kubeadm_kubectl_argv, 'get', 'nodes', '-o', kubeadm_jsonpath] %>
    expand_argument_vars: false
  vars:
    kubeadm_jsonpath: 'jsonpath={range .items[*]}{.metadata.name}|{.spec.podCIDR}|{.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}'
  delegate_to: <%= kubeadm_api_host %>
  run_once: true
  check_mode: false
  changed_when: false
  until: kubeadm_pod_subnets.rc === 0 && !kubeadm_pod_subnets.stdout.includes('||')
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
  loop: <%= kubeadmBridgeFiles(kubeadm_pod_subnets.stdout_lines, kubeadm_node_name, kubeadm_pod_subnet, kubeadm_cni_versions.stdout) %>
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
