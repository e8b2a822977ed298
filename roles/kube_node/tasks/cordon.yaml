- name: Cordon the node
  vars: { tsplay_topic: step }
  kube_cordon: { nodes: [<%= kube_node_name %>], reason: <%= vars.kube_cordon_reason ?? 'upgrade' %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  register: kube_cordoned
