cluster_verify_checks: [pods, services, names, node-ports, logs, exec, volume, memory, cgroups]
cluster_verify_image: null
cluster_verify_namespace: tsplay-verify
cluster_verify_timeout: <%= 120 * cluster_timeout_factor %>
