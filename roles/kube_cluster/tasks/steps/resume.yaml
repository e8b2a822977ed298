- include_role: { name: k3s_cluster, tasks_from: steps/resume }
  when: kube_distribution === 'k3s'

- include_role: { name: kubeadm_cluster, tasks_from: steps/resume }
  when: kube_distribution === 'kubeadm'
