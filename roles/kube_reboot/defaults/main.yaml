drain: false
min_uptime: 0
cluster_reboot_timeout: <%= 600 * cluster_timeout_factor %>
