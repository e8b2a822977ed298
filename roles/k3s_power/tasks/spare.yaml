# With three servers, one that is down and one that is stopped are one too many. Stopping a server that is down already is safe.
- name: Wait until the other members of etcd work
  k3s_cluster_info:
    without: <%= k3s_node_name %>
    kubectl: <%= k3s_kubectl %>
    port: <%= k3s_listen_port %>
    agentless: <%= k3s_has_agentless_members %>
    timeout: 10
  delegate_to: <%= k3s_answering_api_host %>
  register: k3s_spare_server
  until: "!k3s_spare_server.failed"
  retries: <%= k3s_spare_timeout %>
  delay: 1
  when:
    - "!ansible_check_mode && kube_is_server"
    - k3s_answering.includes(inventory_hostname) || (k3s_is_voter && k3s_servers.length > 1 && facts.k3s.service === 'active')
