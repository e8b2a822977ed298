dependencies:
  - k3s_cluster
