# Include it if kube_checks_network is true.
- include_role: { name: kube_cluster, tasks_from: survey/api }

- name: Select the nodes to check
  set_fact: { kube_network_nodes: "<%= kubeNetworkNodes(kube_network_due, kube_state.nodes, ansible_play_hosts) %>" }
  run_once: true

- include_tasks: network/check.yaml
  when: kube_network_nodes.length > 1

- name: Warn that the pod network was not checked
  set_summary: { title: Pod network, lines: ['Not checked: the nodes are not Ready.'] }
  when: kube_network_nodes.length < 2 && kube_state.nodes.length > 1
