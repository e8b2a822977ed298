dependencies:
  - kubeadm_cluster
