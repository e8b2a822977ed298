- include_role: { name: kube_volumes }
  vars: { kube_volumes_host: <%= kube_api_host %> }
  when: kube_plan.needs.includes('volumes')

- name: Find the pods that hold up a drain
  kube_held_pods: { kubectl: <%= kube_kubectl %>, timeout: <%= 30 * cluster_timeout_factor %> }
  delegate_to: <%= kube_api_host %>
  run_once: true
  when: kube_plan.needs.includes('pods')
  register: kube_pod_list

- name: Plan the changes, with volumes and pods
  kube_plan: "<%= { ...kube_plan_arguments, volumes: vars.kube_volume_list?.volumes, pods: kube_pod_list.pods } %>"
  run_once: true
  any_errors_fatal: true
  register: kube_plan
