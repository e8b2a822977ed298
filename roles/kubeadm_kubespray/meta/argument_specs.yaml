argument_specs:
  main:
    short_description: Translates an inventory of kubespray. It contacts no host.
    options: {}
