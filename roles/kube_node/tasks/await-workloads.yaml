- name: Wait for the workloads of the node
  vars: { tsplay_topic: step }
  kube_await_workloads:
    expected: <%= kube_vacated.expected %>
    cause: the workloads of <%= kube_node_name %> are not back
    rebooted: <%= vars.kube_has_rebooted === true %>
    wait: <%= cluster_workload_timeout %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_other_api_host %>

- name: Forget the workloads of the node
  set_fact: { kube_vacated: null, kube_has_rebooted: false }
