# If this run is killed after it has deleted a Node, the next one finds its host here.
- name: Update the record of the hosts that leave
  k8s_manifest: { definition: <%= kubeLeavingRecord(kube_membership) %>, state: <%= kube_leaving_state %>, kubectl: <%= kube_kubectl %>, timeout: <%= 60 * cluster_timeout_factor %> }
  delegate_to: <%= kube_removal.api_host %>
  run_once: true
  changed_when: false
  when: "!ansible_check_mode && kube_membership.departed.length > 0"
