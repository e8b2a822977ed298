argument_specs:
  main:
    short_description: Reads the certificates of a kubeadm node. Its other task files show and renew them.
    options: {}
