k3s_stop_timeout: <%= 120 * cluster_timeout_factor %>
k3s_umount_timeout: <%= 15 * cluster_timeout_factor %>
k3s_reset_keep: []
k3s_reset_also: []
k3s_reset_force: false
