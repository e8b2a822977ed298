# The label lets a later run uncordon the node if this one is interrupted. A node that someone else has cordoned does not get it.
- name: Read the state of the node
  k8s_node: { name: <%= kube_node_name %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_other_api_host %>
  register: kube_node_before

- name: Cordon the node
  vars: { tsplay_topic: step }
  k8s_node:
    name: <%= kube_node_name %>
    labels: { tsplay.dev/cordoned: <%= vars.kube_cordon_reason ?? 'upgrade' %> }
    schedulable: false
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_other_api_host %>
  when: kube_node_before.node?.unschedulable === false
