tsplay_version: 0.10.0-dev
dependencies:
  - kubeadm_cluster
