power: null
kill: false
drain: false
min_uptime: 0
k3s_stop_timeout: <%= 120 * cluster_timeout_factor %>
k3s_start_timeout: <%= 600 * cluster_timeout_factor %>
k3s_ready_timeout: <%= 300 * cluster_timeout_factor %>
cluster_drain_timeout: null
cluster_reboot_timeout: <%= 600 * cluster_timeout_factor %>
k3s_spare_timeout: <%= 180 * cluster_timeout_factor %>
