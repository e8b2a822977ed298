- include_role: { name: k3s_distribution, tasks_from: quorum }
  when: kube_distribution === 'k3s'

- include_role: { name: kubeadm_distribution, tasks_from: quorum }
  when: kube_distribution === 'kubeadm'
