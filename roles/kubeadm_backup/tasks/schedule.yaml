- include_tasks: timer.yaml
  when: kubeadm_backup_schedule !== null

- name: Remove the timer
  kubeadm_step: { src: remove-timer.sh, after: { backup_timer: null }, installation: <%= kubeadm_installation %> }
  when: kubeadm_backup_schedule === null
