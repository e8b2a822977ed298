- include_role: { name: kube_backup, tasks_from: remove-timer }
  vars: { kube_timer_scripts: <%= k3s_timer_scripts %> }
