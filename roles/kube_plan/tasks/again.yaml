- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when: kube_plan.needs.includes('volumes')

- name: Find the workloads, and the pods that hold up a drain
  kube_held_pods: { distribution: <%= kube_distribution %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  when: kube_plan.needs.includes('pods')
  register: kube_pod_list

- name: Note the workloads that are available
  set_fact: { kube_available: "<%= kubeAvailable(kube_pod_list.workloads, vars.cluster_reset_rejoin, vars.discard_volumes) %>" }
  run_once: true
  when: "!ansible_check_mode && kube_plan.needs.includes('pods') && !vars.kube_available"

- name: Ask each API server for the deprecated APIs in use
  kube_api_metrics: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= item %>
  loop: "<%= kube_plan.needs.includes('metrics') ? kube_state.answers.map(answer => answer.host) : [] %>"
  run_once: true
  register: kube_metric_list

- name: Plan the changes, with volumes and pods
  kube_plan: <%= kube_full_arguments %>
  run_once: true
  any_errors_fatal: true
  register: kube_plan

- include_tasks: silence.yaml
  when: kube_plan.needs.includes('silenced')
