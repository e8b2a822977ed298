# With three servers, etcd loses its quorum if one stops while another is down.
- name: Wait until the other etcd members are healthy
  k3s_cluster_info:
    without: <%= k3s_node_name %>
    kubectl: <%= k3s_kubectl %>
    port: <%= k3s_listen_port %>
    agentless: <%= k3s_has_agentless_members %>
    timeout: <%= 10 * cluster_timeout_factor %>
  delegate_to: "<%= kube_answers.some(({ host }) => host === inventory_hostname) ? inventory_hostname : kube_api_host ?? k3s_kubectl_host %>"
  register: k3s_spare_server
  until: "!k3s_spare_server.failed"
  retries: <%= vars.k3s_spare_timeout ?? 180 * cluster_timeout_factor %>
  delay: 1
