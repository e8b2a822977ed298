- include_role: { name: kube_backup, tasks_from: command }
  vars: { kube_timer_scripts: /etc/kubernetes/tsplay/backup, kube_timer_command: <%= kubeadm_copy_command %> }
