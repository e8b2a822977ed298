k3s_rootless_user: <%= vars.ansible_user ?? vars.k3s_login?.stdout ?? null %>
k3s_rootless_args: ''
k3s_rootless_environment: {}
k3s_rootless_timeout: <%= 300 * cluster_timeout_factor %>
