argument_specs:
  main:
    short_description: The steps of k3s for the shared roles.
    options: {}
