argument_specs:
  main:
    short_description: Finds the nodes that you removed from the inventory, or that exceed the size of their pool.
    options: {}
