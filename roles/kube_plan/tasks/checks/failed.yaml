# An error here must not hide that of the check.
- name: Record the failed check
  command: { argv: "<%= [...kube_label_nodes, kube_node_name, kubeCheckLabel(kube_failed_check)] %>" }
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  changed_when: false
  failed_when: false
  ignore_unreachable: true
