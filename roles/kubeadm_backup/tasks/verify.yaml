- name: Read the checksums of the backup
  slurp: { src: <%= kubeadm_verified %>/SHA256SUMS }
  register: kubeadm_sums

- name: Compute the checksums of the backup files
  stat: { path: '<%= kubeadm_verified %>/<%= item %>', get_checksum: true, checksum_algorithm: sha256 }
  loop: [manifest.json, snapshot, kubernetes.tar]
  register: kubeadm_files_found

- name: Check that the backup is complete
  assert:
    code: unusable-backup
    that: kubeadm_damaged.length === 0
    remedies: [{ text: 'Make the backup again, or choose another one', command: backups }]
    fail_msg: "missing or damaged in <%= kubeadm_verified %>: <%= kubeadm_damaged.join(', ') %>"
    quiet: true
  vars:
    kubeadm_damaged: <%= kubeadm_files_found.results.filter(file => !kubeadm_sums.text.includes(`${file.stat.checksum}  ${file.item}`)).map(file => file.item) %>
