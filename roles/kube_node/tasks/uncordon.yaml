- name: Uncordon the node
  k8s_node:
    name: <%= kube_node_name %>
    kubectl: <%= kube_kubectl %>
    schedulable: true
    labels: { tsplay.dev/cordoned: null }
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_other_api_host %>
  when: kube_should_uncordon
