k3s_verify_checks: [pods, services, names, node-ports, logs, exec, volume, memory, cgroups]
k3s_verify_image: null
k3s_verify_namespace: tsplay-verify
k3s_verify_timeout: 120
