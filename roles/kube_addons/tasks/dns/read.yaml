- name: Read the replicas of CoreDNS
  kube_dns:
    stage: <%= kube_dns_stage %>
    nodes_per_replica: <%= Number(hostvars[kube_servers[0]].cluster_dns_nodes_per_replica) %>
    wait: <%= cluster_dns_timeout %>
    kubectl: <%= kube_kubectl %>
    timeout: <%= 30 * cluster_timeout_factor %>
  delegate_to: <%= kube_api_host %>
  register: kube_dns_read
