tsplay_version: 0.10.0-dev
dependencies:
  - k3s_cluster
