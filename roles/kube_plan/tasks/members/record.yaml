# Runs before any node leaves, so that the next command does not undo an interrupted run.
- name: Record the spare hosts
  vars: { tsplay_changes: ["record the spare hosts: <%= kubeHostList([...kube_membership.record ?? [], ...kube_membership.reserve]) || 'none' %>"] }
  k8s_manifest: { definition: "<%= kubeSpareConfigMap(kube_membership.record, kube_membership.reserve) %>", kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_membership.api_host %>
  run_once: true
