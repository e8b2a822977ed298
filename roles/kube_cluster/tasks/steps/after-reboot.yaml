- include_role: { name: kubeadm_cluster, tasks_from: steps/after-reboot }
  when: kube_distribution === 'kubeadm'
