- name: Set the labels that the kubelet may not set, and record new nodes
  k8s_node:
    name: <%= kube_scale.nodes.find(node => node.host === inventory_hostname)?.name ?? vars.kube_node_name %>
    labels: <%= kubeApiLabels({ kube_wanted_labels }) %>
    annotations: "<%= kube_scale_records ? kubeFirstRecord(kube_wanted_labels, cluster_node_taints, kube_origin) : {} %>"
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_scale.api_host %>
  vars: { kube_scale_records: <%= kube_joining.includes(inventory_hostname) && !kube_known_node?.record %> }
  when:
    - kube_is_node && (kube_scale_records || Object.keys(kubeApiLabels({ kube_wanted_labels })).length > 0)
    - kube_scale.stay.includes(inventory_hostname) || !ansible_check_mode
