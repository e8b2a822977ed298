# Runs on the controller. kube_backup has the `staging_dir`, `name` and `identity` of a complete backup.
- name: Keep the backups out of git
  kube_ignore_keys: { path: <%= dirname(kube_backup.staging_dir) %>, layout: backups }

- name: Give the backup its final name
  script: publish.sh <%= quote(kube_backup.staging_dir) %> <%= quote(kube_backup.name) %>
  register: kube_backup_name

- name: Choose the backups to delete
  kube_expired_backups:
    directory: <%= dirname(kube_backup.staging_dir) %>
    newest: <%= kube_backup_name.stdout %>
    identity: <%= kube_backup.identity %>
    keep: <%= keep %>
  register: kube_backups

- name: Delete old and incomplete backups
  file: { path: '<%= dirname(kube_backup.staging_dir) %>/<%= item %>', state: absent }
  loop: <%= kube_backups.expired %>

- name: Show where the backup is
  debug: { msg: <%= kube_backups.report %> }
