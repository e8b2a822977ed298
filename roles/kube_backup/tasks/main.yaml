# Runs on the controller. kube_backup has the `staging_dir`, `name` and `identity` of a complete backup.
- name: Keep the backups out of git
  kube_ignore_keys: { path: <%= dirname(kube_backup.staging_dir) %>, layout: backups }

- name: Give the backup its final name
  script: publish.sh <%= quote(kube_backup.staging_dir) %> <%= quote(kube_backup.name) %>
  register: kube_backup_name

- name: Note the new backup
  set_fact: { kube_new_backup: { directory: <%= dirname(kube_backup.staging_dir) %>, name: <%= kube_backup_name.stdout %>, identity: <%= kube_backup.identity %> } }

- import_tasks: prune.yaml
  when: vars.kube_adds_volumes !== true
