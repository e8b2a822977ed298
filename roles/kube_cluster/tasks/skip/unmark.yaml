# The plan would list the change of a delegated task under the server.
- name: Mark the node as caught up
  vars: { tsplay_changes: [remove the label tsplay.dev/skipped] }
  assert: { that: 'true', quiet: true }
  changed_when: true

- name: Remove the label of a skipped node
  k8s_node: { name: <%= kube_node_name %>, labels: { tsplay.dev/skipped: null }, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  changed_when: false
