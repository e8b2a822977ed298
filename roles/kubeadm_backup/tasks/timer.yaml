- name: Check the schedule of the backups
  inspect: { script: 'systemd-analyze calendar -- "$1" 2>&1 >/dev/null || true', argv: [<%= kubeadm_backup_schedule %>] }
  register: kubeadm_calendar

- name: Refuse an invalid schedule
  assert:
    that: kubeadm_calendar.stdout === ''
    setting: kubeadm_backup_schedule
    fail_msg: "kubeadm_backup_schedule is no calendar event of systemd, such as daily: <%= kubeadm_calendar.stdout %>"
    quiet: true

- name: Record the timer
  kubeadm_step: { after: { backup_timer: 'yes' }, installation: <%= kubeadm_installation %> }
  when: facts.kubeadm.state.backup_timer === undefined

- name: Create the directory of the backup scripts
  file: { path: /etc/kubernetes/tsplay/backup, state: directory, mode: '0700' }

- name: Copy the backup scripts
  copy: { src: <%= item %>, dest: '/etc/kubernetes/tsplay/backup/<%= item %>', mode: '0600' }
  loop: [save.sh, scheduled.sh]

- name: Write the timer
  copy: { content: <%= item.content %>, dest: <%= item.dest %>, mode: '0644' }
  loop: <%= kubeadmTimerFiles(kubeadm_backup_timer, kubeadm_backup_timer_origin) %>
  loop_control: { label: <%= item.dest %> }
  register: kubeadm_timer_files

- name: Start the timer
  systemd:
    name: tsplay-backup.timer
    enabled: true
    state: "<%= kubeadm_timer_files.changed ? 'restarted' : 'started' %>"
    daemon_reload: <%= kubeadm_timer_files.changed %>
