# An unreachable server does not fail the run.
- name: Read the nodes from the servers
  k3s_cluster_info: { kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, agentless: <%= k3s_has_agentless_members %>, timeout: <%= 15 * cluster_timeout_factor %> }
  when: k3s_api_servers.includes(inventory_hostname)
  ignore_unreachable: true
  register: kube_cluster_info

# Servers excluded by --limit may still be running, so query them too.
- name: Read the nodes from a server outside this run
  k3s_cluster_info: { kubectl: <%= k3s_kubectl %>, port: <%= k3s_listen_port %>, agentless: <%= k3s_has_agentless_members %>, timeout: <%= 15 * cluster_timeout_factor %> }
  delegate_to: <%= item %>
  loop: <%= kube_outside_servers %>
  run_once: true
  ignore_unreachable: true
  register: kube_outside_info
