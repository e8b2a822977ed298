# For starts outside the rolling step. Until the kubelet reports again, the API shows the node's status from before the restart.
- name: Wait until the node is Ready
  k8s_wait:
    node: <%= k3s_node_name %>
    ready: true
    since: "<%= ansible_check_mode ? omit : vars.k3s_ready_since ?? vars.k3s_started?.began ?? omit %>"
    version: <%= vars.k3s_ready_release ?? omit %>
    voter: "<%= k3s_is_voter ? true : omit %>"
    kubectl: <%= k3s_kubectl %>
    timeout: <%= k3s_ready_timeout %>
    sleep: 0.5
  delegate_to: "<%= k3s_api_servers.includes(inventory_hostname) ? inventory_hostname : vars.k3s_answering_api_host ?? kube_api_host ?? k3s_kubectl_host %>"
  when: k3s_is_node

- name: Wait until the API of the server answers
  k8s_wait: { api: true, kubectl: <%= k3s_kubectl %>, timeout: <%= k3s_ready_timeout %>, sleep: 0.5 }
  when: "!k3s_is_node && k3s_api_servers.includes(inventory_hostname)"
