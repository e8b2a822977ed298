preflight_skip: []
preflight_server_memory_mb: 1700
preflight_agent_memory_mb: 400
preflight_disk_mb: 2000
preflight_clock_skew_ms: 2000
preflight_swap: true
preflight_connect_timeout: <%= 3 * cluster_timeout_factor %>
preflight_check_config: false
