argument_specs:
  main:
    short_description: The spec and the state of a cluster, as typed variables
    options: {}
