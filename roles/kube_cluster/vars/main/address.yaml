# Internal variables: do not set them.
kube_address_nodes: <%= kubeAddressNodes(kube_nodes, kube_servers, hostvars) %>
kube_address_names: <%= kubeNamesToResolve(kube_address_nodes) %>
