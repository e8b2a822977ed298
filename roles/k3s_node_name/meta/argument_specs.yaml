argument_specs:
  main:
    short_description: Keeps the name of a k3s node whose host name has changed.
    options: {}
