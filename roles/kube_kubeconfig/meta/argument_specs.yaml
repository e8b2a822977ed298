argument_specs:
  main:
    short_description: Adds the cluster to a kubeconfig on your machine, and gives users access.
    options:
      kubeconfig: { type: path, default: ~/.kube/config, description: 'The kubeconfig on your machine. The cluster is added as the context cluster_context.' }
      use_context: { type: bool, default: false, description: 'Make the cluster the current context. In a new file, this is always done.' }
      replace_context: { type: bool, default: false, description: 'Replace the entries named cluster_context, also if they are of another cluster.' }
      kubeconfig_server: { type: str, description: 'The URL at which your machine reaches the API server, through a tunnel or a VPN. The kubeconfig keeps it until you set the word default.' }
