argument_specs:
  main:
    short_description: Checks the inventory of a cluster before any host is contacted. It has no tasks.
    options: {}
