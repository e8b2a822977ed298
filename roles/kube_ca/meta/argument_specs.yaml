argument_specs:
  main:
    short_description: Gives a new cluster your own CAs. Its setting cluster_ca_dir belongs to kube_cluster.
    options: {}
