# The role with the record of each distribution.
dependencies:
  - kube_cluster
  - tsplay_aliases
  - { role: k3s_cluster, when: kube_distribution === 'k3s' }
  - { role: kubeadm_cluster, when: kube_distribution === 'kubeadm' }
