- name: Read the nodes of the cluster
  inspect: { script: exec <%= quote(k3s_binary_path) %> kubectl get nodes -o json --request-timeout=<%= 10 * cluster_timeout_factor %>s }
  delegate_to: <%= k3s_api_host %>
  run_once: true
  failed_when: false
  register: kube_node_list

- name: Read the tokens of a running server
  slurp: { src: <%= item %> }
  loop:
    - <%= k3s_server_data_dir %>/server/token
    - <%= k3s_server_data_dir %>/server/agent-token
  delegate_to: <%= k3s_api_host %>
  run_once: true
  no_log: true
  check_mode: false
  failed_when: false
  register: k3s_tokens
