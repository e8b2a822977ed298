# Internal variables: do not set them.
kube_network_targets: <%= kubeNetworkTargets(vars.kube_network_nodes, vars.kube_network_pods) %>
kube_network_result: <%= kubeNetworkResult(vars.kube_network_nodes, vars.kube_network_pods, kube_ports, hostvars) %>
kube_network_passed: "<%= vars.kube_network_verdict?.failed === false ? vars.kube_network_nodes : [] %>"
