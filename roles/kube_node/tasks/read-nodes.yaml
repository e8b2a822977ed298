- name: Read the nodes of the cluster
  command: { argv: "<%= [...kube_kubectl_argv, 'get', 'nodes', '-o', 'json'] %>" }
  delegate_to: <%= kube_api_servers[0] %>
  run_once: true
  changed_when: false
  check_mode: false
  failed_when: kube_node_list.rc !== 0 && !ansible_check_mode
  register: kube_node_list
