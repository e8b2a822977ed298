- name: Take a snapshot of etcd
  k3s_command:
    argv: [etcd-snapshot, save, --name, snapshot, '--etcd-snapshot-dir=<%= k3s_backup_temp_dir.path %>']
    installation: <%= k3s_installation %>
  timeout: <%= k3s_snapshot_timeout %>
  when: k3s_is_backup_server && k3s_backup_kind === 'etcd'

- include_role: { name: k3s_backup, tasks_from: sqlite/copy }
  vars: { k3s_sqlite_target: <%= k3s_backup_temp_dir.path %> }
  when: k3s_backup_copies_live

- name: Back up the SQLite database while k3s is stopped
  when: k3s_is_backup_server && k3s_backup_kind === 'sqlite' && sqlite === 'stop'
  block:
    - include_role: { name: k3s_cluster, tasks_from: node-name }

    - name: Stop k3s
      service: { name: <%= k3s_unit %>, state: stopped }

    - name: Copy the data
      command:
        argv: [tar, -C, <%= k3s_data_dir %>/server, -cf, <%= k3s_backup_temp_dir.path %>/db.tar, --exclude=db/snapshots, db]
      timeout: <%= k3s_snapshot_timeout %>
  always:
    - name: Start k3s
      service: { name: <%= k3s_unit %>, state: started, timeout: <%= vars.k3s_start_timeout ?? 600 * cluster_timeout_factor %> }
