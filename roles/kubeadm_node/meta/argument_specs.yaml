argument_specs:
  main:
    short_description: Writes the configuration of kubeadm. Its other task files create, join, change and upgrade nodes.
    options: {}
