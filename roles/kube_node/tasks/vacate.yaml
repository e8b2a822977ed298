# Runs after the cordon. Keeps one ready pod of each workload, and notes what await-workloads.yaml waits for.
- name: Move the pods that need a replacement first
  vars: { tsplay_topic: step }
  kube_vacate:
    nodes: [{ name: <%= kube_node_name %>, drain: "<%= kube_turn_drains ? kube_drain_options : null %>" }]
    batch: <%= kube_batch_nodes %>
    has_target: <%= kubeHasTarget(kube_state, kube_batch_nodes) %>
    only_api: <%= kube_api_servers.length === 1 %>
    force: <%= toBool(vars.cluster_force_drain ?? false) %>
    distribution: <%= kube_distribution %>
    wait: <%= cluster_workload_timeout %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= 60 * cluster_timeout_factor %>
  delegate_to: <%= kube_other_api_host %>
  when: kube_awaits_workloads && kube_cordoned.found.length > 0
  register: kube_vacated
