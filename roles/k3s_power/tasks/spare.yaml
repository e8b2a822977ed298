# Stopping a server that is already down is safe.
- include_role: { name: k3s_cluster, tasks_from: quorum }
  vars: { k3s_quorum_host: <%= k3s_answering_api_host %> }
  when:
    - "!ansible_check_mode && kube_is_server"
    - k3s_answering.includes(inventory_hostname) || (k3s_is_voter && k3s_servers.length > 1 && facts.k3s.service === 'active')
