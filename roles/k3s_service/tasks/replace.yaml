# k3s rejects a host that lacks the password of its node, and etcd a second member with the same name or address.
- name: Check that the former nodes still do not report
  kube_silent_nodes: { nodes: <%= k3s_joining_turn.silent %>, required: true, kubectl: <%= k3s_kubectl %>, timeout: <%= 10 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>

- name: Delete the former nodes, with their etcd members and passwords
  k3s_leave:
    nodes: <%= k3s_replaced_nodes %>
    joining_agent: "<%= kube_is_server ? null : k3s_node_name %>"
    member_timeout: <%= vars.cluster_member_timeout ?? 120 * cluster_timeout_factor %>
    kubectl: <%= k3s_kubectl %>
    timeout: <%= 20 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host %>
  register: k3s_replaced

- name: Check that the former nodes are gone
  kube_refuse: { problems: <%= kubeKeptNodes(k3s_replaced.nodes) %> }
