# Validates the request before any host is contacted.
- name: Check the pool and its size
  kube_scale_plan:
    hosts: <%= kube_scale_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    sizes: <%= kube_declared_sizes %>
    pool: <%= cluster_scale_pool %>
    replicas: <%= cluster_scale_replicas %>
  run_once: true
