# The other checks leave out a node that is not Ready.
- name: Wait until the node is Ready
  k8s_wait:
    node: <%= kube_open_checks[inventory_hostname].node %>
    ready: true
    without_network: <%= vars.kube_awaited_plugin === true && !kube_open_checks[inventory_hostname].hadNetwork %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= vars[kube_distribution + '_ready_timeout'] ?? 300 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host ?? kube_kubectl_host %>
  when: kube_unfinished_note !== null && !ansible_check_mode
