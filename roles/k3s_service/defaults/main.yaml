# If its network policy controller starts late, an agent waits for the next status report of its kubelet. That can take 450 s.
k3s_start_timeout: <%= 600 * cluster_timeout_factor %>
k3s_ready_timeout: <%= 300 * cluster_timeout_factor %>
k3s_endpoint_timeout: <%= 30 * cluster_timeout_factor %>

# Internal: an upgrade writes no configuration.
k3s_keeps_files: false

airgap_dir: null
k3s_mirror: https://github.com/k3s-io/k3s/releases/download
