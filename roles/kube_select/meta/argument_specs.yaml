argument_specs:
  main:
    short_description: Limits the run to the named nodes.
    options: {}
