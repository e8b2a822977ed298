argument_specs:
  main:
    short_description: Take one node out of service, change it, and wait until it works again
    options: {}
