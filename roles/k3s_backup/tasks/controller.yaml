- name: Compute the checksums of the copied files
  stat: { path: '<%= k3s_backup_staging_dir %>/<%= item.name %>', get_checksum: true }
  loop: <%= k3s_backup_files %>
  loop_control: { label: <%= item.name %> }
  register: k3s_backup_copy_stats

- name: Check that the backup is complete
  assert:
    that:
      - k3s_backup_copy_stats.results.every(result => result.stat.checksum === result.item.sha256)
      - k3s_backup_files.some(file => /^(snapshot|db\.tar)/.test(file.name))
      - k3s_backup_files.some(file => file.name === 'token')
    fail_msg: the copied files differ from those of the hosts; run the backup again
    quiet: true

- name: Write the manifest
  copy: { content: "<%= toJson(k3s_backup_manifest, 2) + '\\n' %>", dest: '<%= k3s_backup_staging_dir %>/manifest.json', mode: '0600' }

# Two backups can have the same timestamp, so the later one gets a numeric suffix.
- name: Give the backup its final name
  shell: |
    name=$time count=2
    while [ -e "$folder/$name" ]; do name=$time-$count count=$((count + 1)); done
    mv -- "$part" "$folder/$name" && printf '%s' "$name"
  environment:
    part: <%= k3s_backup_staging_dir %>
    folder: <%= k3s_backup_cluster_dir %>
    time: <%= k3s_backup_name %>
  register: k3s_backup_final_name

- name: Find earlier backups
  find: { paths: <%= k3s_backup_cluster_dir %>, patterns: manifest.json, recurse: true, depth: 2 }
  register: k3s_backups_found

- name: Find incomplete backups
  find: { paths: <%= k3s_backup_cluster_dir %>, patterns: '*.part', file_type: directory, hidden: true }
  register: k3s_incomplete_backups

- name: Choose the backups to delete
  k3s_expired_backups:
    names: <%= k3s_backups_found.files.map(file => basename(dirname(file.path))) %>
    newest: <%= k3s_backup_final_name.stdout %>
    keep: <%= keep %>
  register: k3s_backups

- name: Delete old and incomplete backups
  file: { path: '<%= k3s_backup_cluster_dir %>/<%= item %>', state: absent }
  loop: <%= [...k3s_backups.expired, ...k3s_incomplete_backups.files.map(file => basename(file.path))] %>

- name: Show where the backup is
  debug:
    msg:
      - <%= k3s_backup_cluster_dir %>/<%= k3s_backup_final_name.stdout %>
      - the backup contains the token and the keys of the cluster. Keep it secret
