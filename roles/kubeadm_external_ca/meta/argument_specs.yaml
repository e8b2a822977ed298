argument_specs:
  main:
    short_description: Signs the certificates of a kubeadm node on your machine. Its setting kubeadm_external_ca belongs to kubeadm_cluster.
    options: {}
