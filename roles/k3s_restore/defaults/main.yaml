backup: null
from: null
snapshot: null
snapshot_s3: {}
snapshot_token_file: null
lost: []
confirm: null
delete_stale: false
k3s_reset_timeout: <%= 600 * cluster_timeout_factor %>
k3s_start_timeout: <%= 600 * cluster_timeout_factor %>
other_cluster: false
