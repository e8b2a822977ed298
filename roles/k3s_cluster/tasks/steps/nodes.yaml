# An unreachable server does not fail the run.
- name: Read the nodes from the servers
  k3s_cluster_info: &query >-
    <%= { kubectl: k3s_kubectl, port: k3s_listen_port, agentless: k3s_has_agentless_members, timeout: k3s_query_timeout, ...vars.k3s_etcd_query } %>
  when: kube_is_server && vars.kube_is_empty !== true
  ignore_unreachable: true
  register: kube_cluster_info

# Servers excluded by --limit may still be running, so query them too.
- name: Read the nodes from a server outside this run
  k3s_cluster_info: *query
  delegate_to: <%= item %>
  loop: <%= kube_outside_servers %>
  run_once: true
  ignore_unreachable: true
  register: kube_outside_info
