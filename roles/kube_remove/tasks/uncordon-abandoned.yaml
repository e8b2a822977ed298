- name: Uncordon nodes left cordoned by an interrupted removal
  k8s_node: { name: <%= item %>, schedulable: true, labels: { tsplay.dev/cordoned: null }, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  loop: <%= kube_removal_cordons.abandoned %>
  run_once: true
