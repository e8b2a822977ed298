# Internal variables: do not set them.
kube_network_kubectl: <%= kube_kubectl_argv.map(quote).join(' ') %> --request-timeout=<%= 30 * cluster_timeout_factor %>s
kube_network_timeout: <%= 120 * cluster_timeout_factor %>
kube_network_targets: <%= kubeNetworkTargets(vars.kube_network_nodes, vars.kube_network_pods.stdout_lines) %>
kube_network_result: <%= kubeNetworkResult(vars.kube_network_nodes, vars.kube_network_pods.stdout_lines, kube_ports, hostvars) %>
kube_network_names: <%= vars.kube_network_nodes.map(node => node.name).join(' ') %>
kube_network_passed: "<%= vars.kube_network_verdict?.failed === false ? kube_network_names : '' %>"
