argument_specs:
  main:
    short_description: Checks a backup, and unpacks it on the servers. Its other task files restore it.
    options: {}
