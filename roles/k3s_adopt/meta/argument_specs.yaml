argument_specs:
  main:
    short_description: Checks that a run loses no setting of an installed k3s, and keeps the files of other installers.
    options:
      discard_settings: { type: bool, default: false, context: { distribution: any }, description: 'Configure a node although it loses settings that the inventory lacks.' }
