argument_specs:
  main:
    short_description: Sets the labels and taints of a node, and drains it for other roles.
    options: {}
