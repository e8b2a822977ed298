argument_specs:
  main:
    short_description: Takes one node out of service, changes it, and waits until it works again.
    options: {}
