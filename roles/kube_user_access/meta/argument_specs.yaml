argument_specs:
  main:
    short_description: Gives a user a kubeconfig and a role, or revokes the role. Its options are those of kubeconfig.yaml.
    options: {}
