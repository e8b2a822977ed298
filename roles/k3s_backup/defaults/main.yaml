backup_dir: <%= inventory_dir %>/backups
keep: 0
with_tls: true
sqlite: refuse
k3s_snapshot_timeout: <%= 300 * cluster_timeout_factor %>
