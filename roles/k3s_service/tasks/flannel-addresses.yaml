# k3s sets these annotations at the start of a node, and never deletes them. They go before the restart, so that an interruption loses nothing.
- name: Delete the annotations with the external addresses
  k8s_node:
    name: <%= item %>
    annotations: { flannel.alpha.coreos.com/public-ip-overwrite: null, flannel.alpha.coreos.com/public-ipv6-overwrite: null }
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host ?? inventory_hostname %>
  loop: "<%= kube_known_nodes.map(node => node.name).filter(name => k3s_due.formerAddresses === 'all' || name === k3s_node_name) %>"
