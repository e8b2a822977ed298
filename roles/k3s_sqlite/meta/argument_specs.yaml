argument_specs:
  main:
    short_description: Copies the SQLite database of a running server, on request or on a schedule.
    options: {}
