- include_role: { name: kubeadm_distribution, tasks_from: after-reboot }
  when: kube_distribution === 'kubeadm'
