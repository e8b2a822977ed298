- include_role: { name: kube_cluster, tasks_from: survey/api }
  when: kube_api_host === null

- name: Check that the workloads are available
  kube_await_workloads:
    expected: <%= kube_watch.expected %>
    cause: these workloads were available before the run, and are not
    removal: <%= kube_watch.removal %>
    wait: <%= cluster_workload_timeout %>
    kubectl: <%= hostvars[kube_workload_host].kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_workload_host %>
  vars:
    kube_watch: <%= kubeWatch(kube_members, hostvars) %>
    kube_workload_host: <%= kube_api_host ?? kube_kubectl_host %>
  run_once: true
  register: kube_last_workloads

- name: Show the workloads without a node
  set_summary: { title: Without a node, lines: <%= kube_last_workloads.unplaced %> }
  run_once: true
  when: kube_last_workloads.unplaced.length > 0

# A later playbook of the run has its own start.
- name: Forget the workloads
  set_fact: { kube_available: null }
