- name: Drain the nodes
  k8s_node: { name: <%= item.name %>, drain: <%= item.drain %>, uncordon_if_killed: <%= kube_removal_cordons.own %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kube_removal_drains %>
  loop_control: { label: <%= item.name %> }
  run_once: true
  ignore_errors: true
  register: kube_drained

# A node stays Ready for a while after it has failed, but its evicted pods never end.
- name: Check whether the undrained nodes are still Ready
  k8s_wait: { node: <%= item %>, ready: false, kubectl: <%= kube_kubectl %>, timeout: <%= 5 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kubeFailedDrains(kube_drained, kube_passes_drain).names %>
  run_once: true
  failed_when: false
  register: kube_undrained_readiness
