argument_specs:
  main:
    short_description: Read the hosts and the API of a cluster
    options: {}
