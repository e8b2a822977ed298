# With etcd, k3s takes the backups itself: see k3sSnapshotSettings.
- import_tasks: sqlite/find-program.yaml
  when: k3s_needs_timer && k3s_may_lack_timer && facts.init === 'systemd'

- name: Schedule the backups of SQLite
  when: k3s_needs_timer && (!k3s_may_lack_timer || Boolean(vars.k3s_sqlite_program?.stdout))
  block:
    - name: Create the directory of the backup scripts
      file: { path: <%= k3s_timer_scripts %>, state: directory, mode: '0700' }

    - name: Copy the backup scripts
      vars: { tsplay_changes: ["update tsplay's own scripts in <%= k3s_timer_scripts %>"] }
      copy: { src: <%= item %>, dest: '<%= k3s_timer_scripts %>/<%= item %>', mode: '0600' }
      loop: [copy-sqlite.sh, scheduled.sh]

    - include_tasks: sqlite/export.yaml
      when: k3s_timer_command !== null

    - include_role: { name: kube_backup, tasks_from: command }
      vars: { kube_timer_scripts: <%= k3s_timer_scripts %>, kube_timer_command: <%= k3s_timer_command %> }

    - include_role: { name: kube_backup, tasks_from: timer }
      vars: { kube_timer_files: "<%= kubeTimerUnits(k3s_timer_scripts + '/scheduled.sh', { ...k3s_backup_timer, isPersistent: true }) %>" }

- include_tasks: sqlite/remove-timer.yaml
  when: "!k3s_needs_timer && facts.k3s.backup_timer === true"
