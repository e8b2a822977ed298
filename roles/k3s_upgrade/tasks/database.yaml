# SQLite can only be copied while nothing writes to it.
- name: Stop k3s to copy its database
  service: { name: <%= k3s_unit %>, state: stopped }
  register: k3s_stopped

- name: Create the backup directory
  file: { path: <%= k3s_upgrade_backup_dir %>, state: directory, mode: '0700' }

- name: Copy the database
  vars: { tsplay_changes: [save a copy of SQLite] }
  shell: |
    set -e
    [ -d "$db" ] || exit 0
    rm -rf "$kept.new"
    cp -a "$db" "$kept.new"
    touch "$kept.new"
    rm -rf "$kept"
    mv "$kept.new" "$kept"
  environment:
    db: <%= k3s_data_dir %>/server/db
    kept: <%= k3s_upgrade_backup_dir %>/db-<%= facts.k3s.installed %>
