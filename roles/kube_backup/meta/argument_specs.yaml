argument_specs:
  main:
    short_description: Gives a new backup on the controller its name, and deletes old backups of the same cluster.
    options: {}
