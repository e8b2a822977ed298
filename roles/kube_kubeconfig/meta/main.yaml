tsplay_version: 0.9.0
dependencies:
  - kube_cluster
