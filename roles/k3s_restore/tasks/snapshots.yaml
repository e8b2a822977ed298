# Lists the etcd snapshots on the servers and in S3.
- name: Find the snapshots on the servers
  find:
    paths: [<%= k3s_snapshot_dir %>, <%= k3s_download_dir %>, <%= k3s_server_data_dir %>/server, <%= k3s_server_data_dir %>/server/cred]
    hidden: true
  register: k3s_snapshot_files

- name: Find the pre-upgrade backups
  find: { paths: <%= k3s_server_data_dir %>/server/tsplay, file_type: any }
  register: k3s_upgrade_backup_files

- import_tasks: bucket.yaml
  when: k3s_uses_s3

- name: Merge the snapshot lists
  k3s_snapshots:
    servers: <%= k3s_snapshot_servers %>
    s3: "<%= k3s_uses_s3 ? k3sSnapshotsInS3(k3s_bucket_listing, hostvars[k3s_restore_answering[0]]?.k3s_snapshots_s3, k3s_unread_secret) : omit %>"
    choose: <%= snapshot ?? omit %>
    nodes: <%= k3s_snapshot_nodes %>
    new_machines: <%= snapshot_token_file !== null || ('facts' in hostvars[k3s_restore_servers[0]] && hostvars[k3s_restore_servers[0]].facts.k3s.role === null) %>
    now: <%= facts.time.epoch %>
  register: k3s_snapshot_choice
