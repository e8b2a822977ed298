tsplay_version: 0.9.0
dependencies:
  - k3s_cluster
