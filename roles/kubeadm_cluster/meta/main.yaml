dependencies:
  - kube_cluster
  - kube_state
  - tsplay_aliases
