tsplay_version: 0.9.0-dev
# k3s_cluster and kubeadm_cluster define the variables that kube_cluster/vars/main/record.yaml reads.
dependencies:
  - kube_cluster
  - kube_state
  - { role: k3s_cluster, when: kube_distribution === 'k3s' }
  - { role: kubeadm_cluster, when: kube_distribution === 'kubeadm' }
