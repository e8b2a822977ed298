tsplay_version: 0.10.0-dev
dependencies:
  - kube_cluster
