# This only saves time. The checks that follow report pods that do not start.
- name: Wake the first pods of the new nodes
  k3s_wake_pods:
    nodes: <%= k3sNewNodes(ansible_play_hosts, hostvars).map(host => hostvars[host].k3s_new_node) %>
    charts: <%= vars.k3s_awaited_charts ?? [] %>
    all: <%= vars.k3s_wakes_again !== true %>
    kubectl: <%= k3s_kubectl %>
    timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host ?? k3s_kubectl_host %>
  run_once: true
  changed_when: false
  failed_when: false
