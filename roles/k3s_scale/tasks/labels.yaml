- name: Set the labels that a node cannot register with
  k8s_node:
    name: <%= k3s_scale.nodes.find(node => node.host === inventory_hostname)?.name ?? vars.k3s_node_name %>
    labels: <%= k3sApiLabels({ k3s_wanted_labels }) %>
    kubectl: <%= k3s_kubectl %>
  delegate_to: <%= k3s_scale.api_host %>
  when:
    - k3s_is_node && Object.keys(k3sApiLabels({ k3s_wanted_labels })).length > 0
    - k3s_scale.stay.includes(inventory_hostname) || !ansible_check_mode
