dependencies:
  - kube_cluster
  - tsplay_aliases
