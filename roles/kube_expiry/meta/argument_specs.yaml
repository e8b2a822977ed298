argument_specs:
  main:
    short_description: Warns of certificates that expire soon.
    options: {}
