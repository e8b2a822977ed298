- name: Remove the nodes from the cluster
  k3s_leave:
    nodes: <%= kube_drained_nodes %>
    member_timeout: <%= cluster_member_timeout %>
    kubectl: <%= k3s_kubectl %>
    timeout: <%= 20 * cluster_timeout_factor %>
  delegate_to: <%= kube_removal.api_host %>
  run_once: true
  register: kube_removed
