kube_dead_nodes: <%= kubeDeadNodes(vars.kube_departures) %>
kube_former_names: <%= (vars.kube_former_hosts ?? []).map(host => host.name) %>
kube_hands_over: <%= vars.kube_departures.departed.some(node => node.ready) %>
kube_blocking_nodes: <%= kubeBlockingNodes(kubeAssessment(kube_spec, kube_state)) %>
