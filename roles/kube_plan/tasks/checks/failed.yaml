# An error here must not hide that of the check.
- name: Record the failed check
  kube_patch: "<%= { ...kube_check_labels, ...kubeFailedCheck(kube_node_name, kube_failed_check) } %>"
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  changed_when: false
  failed_when: false
  ignore_unreachable: true
