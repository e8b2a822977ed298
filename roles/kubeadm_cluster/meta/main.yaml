dependencies:
  - kube_cluster
