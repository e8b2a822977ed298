argument_specs:
  main:
    short_description: Checks whether nodes can change to another version or configuration, and upgrades existing nodes.
    options: {}
