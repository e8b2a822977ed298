argument_specs:
  main:
    short_description: Finds the reachable API servers, and reads the nodes of the cluster. Changes nothing.
    options:
      k3s_health_timeout: { type: int, default: 10, description: Seconds to wait for an API server to respond. }
