min_days: 0
all: false
ca_dir: null
service_account_key: false
force: false
confirm: null
k3s_stop_timeout: <%= 120 * cluster_timeout_factor %>
k3s_start_timeout: <%= 600 * cluster_timeout_factor %>
