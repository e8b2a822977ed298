argument_specs:
  main:
    short_description: Lists the pending updates of a node's packages. Its other task files install them.
    options:
      cluster_patch_hold: { type: list, elements: str, default: [], description: 'More packages to hold back; * matches anything.' }
