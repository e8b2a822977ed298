argument_specs:
  main:
    short_description: Finds the nodes that the inventory no longer wants
    options: {}
