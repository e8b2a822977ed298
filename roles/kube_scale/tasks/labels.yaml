- name: Set the labels that the kubelet may not set
  k8s_node:
    name: <%= kube_scale.nodes.find(node => node.host === inventory_hostname)?.name ?? vars.kube_node_name %>
    labels: <%= kubeApiLabels({ kube_wanted_labels }) %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_scale.api_host %>
  when:
    - kube_is_node && Object.keys(kubeApiLabels({ kube_wanted_labels })).length > 0
    - kube_scale.stay.includes(inventory_hostname) || !ansible_check_mode
