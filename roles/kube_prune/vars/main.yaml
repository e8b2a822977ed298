kube_dead_nodes: <%= kubeDeadNodes(kube_departures) %>
