argument_specs:
  main:
    short_description: Checks that k3s nodes can change to another version or configuration.
    options: {}
