argument_specs:
  main:
    short_description: Makes a check that has not passed a step of the next plan.
    options: {}
