tsplay_version: 0.9.0-dev
dependencies:
  - kube_cluster
