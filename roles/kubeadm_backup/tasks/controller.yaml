- import_tasks: verify.yaml
  vars: { kubeadm_verified: <%= kubeadm_backup_staging_dir %> }

- name: Give the backup its final name
  shell: '[ ! -e "$target" ] && chmod 600 "$part"/* && mv -- "$part" "$target"'
  environment: { part: <%= kubeadm_backup_staging_dir %>, target: '<%= kubeadm_backup_cluster_dir %>/<%= kubeadm_backup_name %>' }

- name: Find earlier backups
  find: { paths: <%= kubeadm_backup_cluster_dir %>, file_type: directory, hidden: true }
  register: kubeadm_backups

- name: Delete old and incomplete backups
  file: { path: '<%= kubeadm_backup_cluster_dir %>/<%= item %>', state: absent }
  loop: <%= kubeadmExpiredBackups(kubeadm_backups.files.map(file => basename(file.path)), kubeadm_backup_name, Number(keep)) %>

- name: Show where the backup is
  debug:
    msg:
      - <%= kubeadm_backup_cluster_dir %>/<%= kubeadm_backup_name %>
      - the backup contains the keys of the cluster. Keep it secret
