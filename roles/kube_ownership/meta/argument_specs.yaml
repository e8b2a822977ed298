argument_specs:
  main:
    short_description: Finds out which cluster a host belongs to, before a playbook stops, configures or resets it.
    options: {}
