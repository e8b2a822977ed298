argument_specs:
  main:
    short_description: Runs a server of the cluster. The first one of the group creates it.
    options:
      extra_manifests: { type: list, elements: path, default: [], context: { place: servers }, description: Manifests on your machine that k3s applies. }
      user_kubectl: { type: bool, default: true, context: { place: servers }, description: Whether the user who logs in can use kubectl on the servers. }
      kubeconfig: { type: path, description: 'A kubeconfig on your machine. The cluster is added as the context cluster_context.' }
