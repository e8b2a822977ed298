# tsplay status reads the label once the node is back.
- name: Mark the skipped nodes
  k8s_node: { name: <%= item.name %>, labels: { tsplay.dev/skipped: <%= item.lacks %> }, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  loop: <%= kube_plan.skips.filter(agent => agent.lacks !== null) %>
  loop_control: { label: <%= item.name %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  changed_when: false
