drain: <%= vars.kube_drains_by_default ?? toBool(vars.cluster_force_drain ?? false) %>
min_uptime: 0
cluster_reboot_timeout: <%= 600 * cluster_timeout_factor %>

cluster_patch_hold: []
