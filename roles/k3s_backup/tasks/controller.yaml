- name: Compute the checksums of the copied files
  stat: { path: '<%= k3s_backup_staging_dir %>/<%= item.name %>', get_checksum: true }
  loop: <%= k3s_backup_files %>
  loop_control: { label: <%= item.name %> }
  register: k3s_backup_copy_stats

- name: Check that the backup is complete
  assert:
    code: unusable-backup
    that:
      - k3s_backup_copy_stats.results.every(result => result.stat.checksum === result.item.sha256)
      - k3s_backup_files.some(file => /^(snapshot|db\.tar)/.test(file.name))
      - k3s_backup_files.some(file => file.name === 'token')
    fail_msg: the copied files differ from those of the hosts
    remedies: [{ text: Make the backup again, repeat: true }]
    quiet: true

- name: Write the manifest
  copy: { content: "<%= toJson(k3s_backup_manifest, 2) + '\\n' %>", dest: '<%= k3s_backup_staging_dir %>/manifest.json', mode: '0600' }

- import_role: { name: kube_backup }
  vars: { kube_backup: { staging_dir: <%= k3s_backup_staging_dir %>, name: <%= k3s_backup_name %>, identity: <%= k3s_backup_identity %> } }
