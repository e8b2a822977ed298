argument_specs:
  main:
    short_description: Lists the backups on your machine.
    options: {}
