argument_specs:
  main:
    short_description: Choose one address for each node
    options: {}
