- name: Read the manifest of the backup
  slurp: { src: <%= k3s_backup_path %>/manifest.json }
  delegate_to: localhost
  become: false
  when: k3s_is_restore_server
  register: k3s_manifest_file

- name: Compute the checksums of the backup
  stat: { path: '<%= k3s_backup_path %>/<%= item.name %>', get_checksum: true }
  loop: <%= k3s_restore_manifest.files %>
  loop_control: { label: <%= item.name %> }
  delegate_to: localhost
  become: false
  when: k3s_is_restore_server
  register: k3s_backup_stats

- name: Check that the backup is complete and belongs to this cluster
  assert:
    code: "<%= k3s_backup_is_usable ? 'other-cluster-backup' : 'unusable-backup' %>"
    that: k3s_backup_problem === null
    fail_msg: <%= k3s_backup_problem ?? '' %>
    quiet: true
  when: k3s_is_restore_server
