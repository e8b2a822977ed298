- name: Wait until the former nodes stop reporting
  kube_silent_nodes: { nodes: <%= kube_plan.awaited %>, kubectl: <%= kube_kubectl %>, timeout: <%= vars.cluster_not_ready_timeout ?? 90 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  register: kube_silence

- name: Plan the changes, with the silent nodes
  kube_plan: "<%= { ...kube_full_arguments, silenced: kube_silence.silent } %>"
  run_once: true
  any_errors_fatal: true
  register: kube_plan
