# Before any host is contacted.
- name: Check the pool and its size
  k3s_scale_plan:
    hosts: <%= k3s_scale_hosts %>
    groups: <%= groups %>
    server_group: <%= server_group %>
    sizes: <%= k3s_declared_sizes %>
    pool: <%= k3s_scale_pool %>
    replicas: <%= k3s_scale_replicas %>
  run_once: true
