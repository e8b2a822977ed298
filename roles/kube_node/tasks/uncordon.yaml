# The API may need a moment after the restart of a server.
- name: Read whether tsplay has cordoned the node
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  until: "!kube_node_after.failed"
  retries: <%= cluster_api_timeout %>
  delay: 1
  register: kube_node_after

- name: Uncordon the node
  vars: { tsplay_topic: step }
  k8s_node:
    name: <%= kube_node_name %>
    kubectl: <%= kube_kubectl %>
    schedulable: true
    labels: { tsplay.dev/cordoned: null }
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_other_api_host %>
  when: kube_node_after.node?.labels['tsplay.dev/cordoned'] !== undefined
