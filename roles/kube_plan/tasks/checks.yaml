- name: Find the checks that have not passed
  set_fact: { kube_open_checks: "<%= kubeOpenChecks(kube_spec, kube_state, kube_check_request) %>" }
  vars:
    kube_check_request:
      checks: <%= kube_checks %>
      hosts: <%= ansible_play_hosts %>
      due: "<%= ansible_check_mode ? [] : kube_network_due %>"
      checksNetwork: <%= cluster_network_check %>
  run_once: true

- include_tasks: checks/plan.yaml
  when: kube_unfinished_note !== null

# An addon may fail before the checks begin. A node that has not registered yet gets its label if its wait fails.
- name: Record the checks of new nodes
  kube_patch: "<%= { ...kube_check_labels, ...kubeAddedChecks(kube_open_checks) } %>"
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  run_once: true
  changed_when: false
  failed_when: false
  when: kubeAddedChecks(kube_open_checks).names.length > 0
