argument_specs:
  main:
    short_description: Checks that a reset harms no remaining node, and lists the volumes that it deletes. Changes nothing.
    options: {}
