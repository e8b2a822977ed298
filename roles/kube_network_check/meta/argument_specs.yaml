argument_specs:
  main:
    short_description: Check the traffic to pods across nodes
    options: {}
