- include_role: { name: kube_cluster, tasks_from: volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when: kube_plan.needs.includes('volumes')

- name: Choose the nodes that get the volumes
  kube_volume_plan: "<%= { ...kube_volume_access, sites: kube_future_sites, request: kube_move_request } %>"
  vars:
    kube_arriving: "<%= kube_request.beforeJoins ? kubeArrivingHosts(kube_spec, kube_state, vars.kube_operation?.changes === 'all' ? null : kube_joining) : [] %>"
    kube_future_sites: <%= kubeSites(kube_spec, kube_state, [...kube_successor_hosts, ...kube_arriving], kube_arriving) %>
  become: true
  delegate_to: <%= kube_api_host %>
  run_once: true
  when:
    - kube_plan.needs.includes('volumes')
    - kubeHasMovableVolumes(kube_volume_list.volumes, kube_move_request)
  register: kube_volume_moves

- name: Find the workloads, and the pods that hold up a drain
  kube_held_pods: { distribution: <%= kube_distribution %>, kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  when: kube_plan.needs.includes('pods')
  register: kube_pod_list

- name: Note the workloads that are available
  set_fact: { kube_available: "<%= kubeAvailable(kube_pod_list.workloads, vars.cluster_reset_rejoin, kube_discards.discardVolumes || kube_discards.discardClaims.length > 0) %>" }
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
