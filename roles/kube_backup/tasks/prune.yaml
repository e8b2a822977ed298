# Runs on the controller.
- name: Choose the backups to delete
  kube_expired_backups:
    directory: <%= kube_new_backup.directory %>
    newest: <%= kube_new_backup.name %>
    identity: <%= kube_new_backup.identity %>
    keep: <%= vars.keep ?? 0 %>
    claims: <%= vars.kube_saved_volumes?.claims ?? omit %>
  register: kube_backups

- name: Delete old and incomplete backups
  file: { path: '<%= kube_new_backup.directory %>/<%= item %>', state: absent }
  loop: <%= kube_backups.expired %>

- name: Show where the backup is
  debug: { msg: <%= kube_backups.report %> }
