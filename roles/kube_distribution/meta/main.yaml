# The role with the record of each distribution.
dependencies:
  - k3s_cluster
  - kubeadm_cluster
