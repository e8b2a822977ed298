- include_tasks: check-etcd.yaml
  when: kubeadm_plan.changes_etcd && !ansible_check_mode

- include_role: { name: kubeadm_backup, tasks_from: save }
  vars: { kubeadm_saved_in: '/var/lib/tsplay-kubeadm/<%= kubeadm_plan.saves %>' }
  when: kube_planned_turn.action === 'snapshot'
