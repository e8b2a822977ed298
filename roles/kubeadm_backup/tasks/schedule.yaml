- name: Check the interval of the backups
  fail: { code: wrong-setting, problems: <%= kubeadm_schedule_problems %> }
  when: kubeadm_schedule_problems.length > 0

- include_tasks: timer.yaml
  when: kubeadm_backup_calendar !== null

- name: Remove the schedule
  when: kubeadm_backup_calendar === null && facts.kubeadm.state.backup_timer !== undefined
  block:
    - include_role: { name: kube_backup, tasks_from: remove-timer }
      vars: { kube_timer_scripts: /etc/kubernetes/tsplay/backup }

    - name: Record that the timer is removed
      kubeadm_step: { after: { backup_timer: null }, installation: <%= kubeadm_installation %> }
