- include_role: { name: kubeadm_backup, tasks_from: leave }

- include_role: { name: kubeadm_node, tasks_from: reset }
