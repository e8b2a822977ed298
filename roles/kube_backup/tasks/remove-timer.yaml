- name: Remove the timer of the backups
  vars: { tsplay_changes: [remove the timer of the backups] }
  script: remove-timer.sh <%= quote(kube_timer_scripts) %>
