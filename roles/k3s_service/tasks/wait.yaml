- name: Wait until the node is Ready
  k8s_wait:
    api: "<%= k3s_kubectl_host === inventory_hostname ? true : omit %>"
    node: "<%= k3s_is_node ? k3s_node_name : omit %>"
    ready: "<%= k3s_is_node ? true : omit %>"
    without_network: <%= k3s_is_node && k3s_awaits_network %>
    since: "<%= k3s_is_node && !ansible_check_mode && !vars.k3s_started_early ? vars.k3s_started?.began ?? omit : omit %>"
    voter: "<%= k3s_is_node && k3s_is_voter && !vars.k3s_start_only ? true : omit %>"
    version: "<%= k3s_is_node ? k3s_release ?? omit : omit %>"
    kubectl: <%= k3s_kubectl %>
    timeout: <%= k3s_ready_timeout %>
    sleep: 0.5
  delegate_to: <%= k3s_kubectl_host %>
  when: k3s_can_ask
