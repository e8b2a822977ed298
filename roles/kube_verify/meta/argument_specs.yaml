argument_specs:
  main:
    short_description: Tests each node, and the pod network between the nodes.
    options:
      cluster_verify_checks:
        type: list
        elements: str
        default: [pods, services, names, node-ports, logs, exec, volume, memory, cgroups]
        choices: [pods, services, names, node-ports, logs, exec, volume, memory, cgroups]
        description: What to test.
      cluster_verify_image: { type: str, description: 'An image with a shell, wget, httpd and dd. Default: the busybox that k3s uses for local volumes, which is in its air-gap archive.' }
      cluster_verify_namespace: { type: str, default: tsplay-verify, description: The namespace of the test. It is deleted afterwards. An existing namespace is refused unless a test made it. }
      cluster_verify_timeout: { type: int, default: 120, description: 'Time limit for starting the pods, including image downloads, and again for their requests, in seconds.' }
