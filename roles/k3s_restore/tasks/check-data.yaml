# Runs while the cluster is still up, so that a full disk, a corrupt snapshot or a wrong token does not cause an outage.
- name: Create a directory for the backup
  file: { path: <%= k3s_restore_upload_dir %>, state: directory, mode: '0700' }
  when: backup !== null

- name: Get the snapshot from S3
  when: k3s_restore_downloads
  block:
    - name: Create a directory for the snapshot
      file: { path: <%= k3s_download_dir %>, state: directory, mode: '0700' }

    - import_role: { name: k3s_cluster, tasks_from: s3/download }
      vars: { k3s_bucket_object: <%= k3s_snapshot.name %>, k3s_bucket_dest: <%= k3s_restore_source_path %> }

- name: Copy the backup to the server
  copy: { src: '<%= k3s_backup_path %>/<%= k3s_restore_data %>', dest: <%= k3s_restore_source_path %>, mode: '0600' }
  diff: false
  when: backup !== null

- name: Validate the data to restore
  script:
    cmd: check-data.sh <%= quote(k3s_restore_source_path) %> <%= quote(k3s_data_dir) %> <%= quote(tsplayOption('snapshot_token_file', 'FILE')) %>
    stdin: <%= k3s_restore_password %>
  timeout: <%= k3s_reset_timeout %>
  check_mode: false
  changed_when: false
  when: (backup === null && !k3s_restore_downloads) || !ansible_check_mode
  register: k3s_data_problem

- name: Refuse data that cannot be restored
  when: (k3s_data_problem.stdout ?? '') !== ''
  block:
    - name: Remove the copy of the backup
      file: { path: <%= k3s_restore_upload_dir %>, state: absent }

    - name: Report the problem
      fail:
        code: unusable-backup
        msg: <%= backup ?? k3s_snapshot.name %> <%= k3s_data_problem.stdout %>. No node was stopped
        remedies:
          - { text: 'Correct that, or choose another one', command: "<%= backup === null ? 'snapshots' : 'backups' %>" }
