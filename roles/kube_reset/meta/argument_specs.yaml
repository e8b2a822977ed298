argument_specs:
  main:
    short_description: Checks that a reset harms no remaining node, and names the volumes that it deletes. Changes nothing.
    options: {}
