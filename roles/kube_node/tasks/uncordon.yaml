# The API may need a moment after the restart of a server.
- name: Uncordon the node
  vars: { tsplay_topic: step }
  kube_cordon: { nodes: [<%= kube_node_name %>], reason: null, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  until: "!kube_uncordoned.failed"
  retries: <%= cluster_api_timeout %>
  delay: 1
  register: kube_uncordoned
