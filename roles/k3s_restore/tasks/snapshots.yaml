# Lists the etcd snapshots on the servers and in S3.
- name: Find the snapshots on the servers
  find:
    paths: [<%= k3s_snapshot_dir %>, <%= k3s_server_data_dir %>/server]
    hidden: true
  register: k3s_snapshot_files

- name: Find the pre-upgrade backups
  find: { paths: <%= k3s_server_data_dir %>/server/tsplay, file_type: any }
  register: k3s_upgrade_backup_files

- name: List the snapshots in S3
  k3s_command: { argv: [etcd-snapshot, ls, --output, json], installation: <%= k3s_installation %> }
  timeout: <%= k3s_reset_timeout %>
  check_mode: false
  changed_when: false
  when: k3s_uses_s3 && inventory_hostname === k3s_restore_answering[0]
  register: k3s_snapshots_s3

- import_tasks: bucket.yaml
  when: k3s_uses_s3 && k3s_restore_answering.length === 0

- name: Merge the snapshot lists
  k3s_snapshots:
    servers: <%= k3s_snapshot_servers %>
    s3: <%= hostvars[k3s_restore_answering[0]]?.k3s_snapshots_s3?.stdout ?? '' %>
    bucket: <%= hostvars[k3s_restore_servers[0]].k3s_bucket_listing?.content ?? '' %>
    uses_s3: <%= k3s_uses_s3 %>
    choose: <%= snapshot ?? omit %>
    nodes: <%= k3s_snapshot_nodes %>
    new_machines: <%= snapshot_token_file !== null %>
    now: <%= facts.time.epoch %>
  register: k3s_snapshot_choice
