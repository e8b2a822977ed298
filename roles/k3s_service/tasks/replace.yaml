# k3s rejects a host that lacks the password of its node, and etcd a second member with the same name or address.
- name: Check that the former nodes still do not report
  kube_silent_nodes: { nodes: <%= k3s_joining_turn.silent %>, required: true, kubectl: <%= k3s_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>

- name: Delete the former nodes, with their etcd members and passwords
  script: <%= [role_path + '/../k3s_cluster/files/remove.sh', k3s_binary_path, k3s_removal_timeout, ...k3sNodeArguments(k3s_replaced_nodes)].map(quote).join(' ') %>
  vars: { k3s_removal_timeout: <%= vars.cluster_member_timeout ?? 120 * cluster_timeout_factor %> }
  environment: { TIMEOUT_FACTOR: <%= cluster_timeout_factor %>, JOINING_AGENT: "<%= kube_is_server ? '' : k3s_node_name %>" }
  delegate_to: <%= kube_api_host %>
  register: k3s_replaced

- name: Check that the former nodes are gone
  kube_refuse: { problems: <%= kubeKeptNodes(k3s_replaced.stdout_lines) %> }
