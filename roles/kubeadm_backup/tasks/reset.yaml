# The backups that the user has scheduled stay.
- name: List the default backups
  inspect:
    script: 'for mark in "$1"/????-??-??T??????Z/by-default; do [ ! -e "$mark" ] || echo "${mark%/*}"; done'
    argv: [<%= kubeadm_backup_host_dir %>]
  register: kubeadm_default_backups

- name: Delete the default backups
  file: { path: <%= item %>, state: absent }
  loop: <%= kubeadm_default_backups.stdout_lines %>
