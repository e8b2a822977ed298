argument_specs:
  main:
    short_description: Gives a person a kubeconfig and a role, or withdraws the role. Its options are those of kubeconfig.yaml.
    options: {}
