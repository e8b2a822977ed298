argument_specs:
  main:
    short_description: Removes Kubernetes and its data from a host.
    options: {}
