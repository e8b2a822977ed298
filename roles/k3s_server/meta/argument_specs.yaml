argument_specs:
  main:
    short_description: Installs a k3s server, which creates the cluster or joins it.
    options:
      extra_manifests: { type: list, elements: path, default: [], context: { place: servers }, description: Manifests on your machine that k3s applies. }
      user_kubectl: { type: bool, default: true, context: { place: servers }, description: Whether the user who logs in can use kubectl on the servers. }
      kubeconfig: { type: path, description: 'A kubeconfig on your machine. The cluster is added as the context cluster_context.' }
