k3s_health_timeout: <%= 10 * cluster_timeout_factor %>
