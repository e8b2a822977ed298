tsplay_version: 0.10.0-dev
# k3s_cluster and kubeadm_cluster define the variables that kube_common/vars/main/record.yaml reads.
dependencies:
  - kube_common
  - { role: k3s_cluster, when: kube_distribution === 'k3s' }
  - { role: kubeadm_cluster, when: kube_distribution === 'kubeadm' }
