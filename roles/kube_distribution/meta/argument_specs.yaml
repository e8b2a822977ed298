argument_specs:
  main:
    short_description: Connects the shared roles with the distribution of the cluster.
    options: {}
