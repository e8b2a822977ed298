dependencies:
  - kube_distribution
