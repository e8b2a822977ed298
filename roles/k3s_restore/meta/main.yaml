tsplay_version: 0.9.0-dev
dependencies:
  - k3s_cluster
