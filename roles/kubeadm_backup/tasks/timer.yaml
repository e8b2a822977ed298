- name: Check the schedule of the backups
  inspect: { script: 'systemd-analyze calendar -- "$1" 2>&1 >/dev/null || true', argv: [<%= kubeadm_backup_calendar %>] }
  when: kubeadm_backup_schedule !== null
  register: kubeadm_calendar

- name: Refuse an invalid schedule
  assert:
    code: wrong-setting
    that: kubeadm_calendar.stdout === ''
    setting: kubeadm_backup_schedule
    fail_msg: "kubeadm_backup_schedule is not a systemd calendar event, such as daily: <%= kubeadm_calendar.stdout %>"
    quiet: true
  when: kubeadm_backup_schedule !== null

- name: Record the timer
  kubeadm_step: { after: { backup_timer: 'yes' }, installation: <%= kubeadm_installation %> }
  when: facts.kubeadm.state.backup_timer === undefined

- name: Create the directory of the backup scripts
  file: { path: /etc/kubernetes/tsplay/backup, state: directory, mode: '0700' }

- name: Copy the backup scripts
  vars: { tsplay_changes: ["update tsplay's own scripts in /etc/kubernetes/tsplay/backup"] }
  copy: { src: <%= item %>, dest: '/etc/kubernetes/tsplay/backup/<%= item %>', mode: '0600' }
  loop: [save.sh, scheduled.sh]

- include_role: { name: kube_backup, tasks_from: command }
  vars: { kube_timer_scripts: /etc/kubernetes/tsplay/backup, kube_timer_command: <%= kubeadm_copy_command %> }

- include_role: { name: kube_backup, tasks_from: timer }
  vars: { kube_timer_files: "<%= kubeadmTimerFiles(kubeadm_backup_timer, kubeadm_backup_timer_origin) %>" }
