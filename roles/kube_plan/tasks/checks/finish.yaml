# If a label stays, the next run only checks again.
- name: Record that the checks have passed
  kube_patch: "<%= { ...kube_check_labels, ...kube_passed_checks } %>"
  vars: { kube_passed_checks: "<%= kubePassedChecks(kube_open_checks, ansible_play_hosts, kube_checks) %>" }
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  run_once: true
  changed_when: false
  failed_when: false
  when: "!ansible_check_mode && kube_passed_checks.names.length > 0"
