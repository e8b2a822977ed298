argument_specs:
  main:
    short_description: The steps of kubeadm for the shared roles. It has no main tasks.
    options: {}
