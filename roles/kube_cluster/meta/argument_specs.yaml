argument_specs:
  main:
    short_description: Reads the hosts and the cluster, and calls the steps of its distribution.
    options: {}
  skip:
    short_description: Excludes agents that do not respond from the run.
    options:
      cluster_skip_unreachable: { type: bool, default: false, description: 'Continue without this agent if it does not respond to SSH. Servers are never skipped.' }
  volumes:
    short_description: Reads the volumes of a cluster, and the nodes that have their data. Changes nothing.
    options:
      discard_volumes: { type: bool, description: 'Remove or replace a node although its volumes are lost. Default: false.' }
      discard_claims: { type: list, description: 'The same for these volumes, each as NAMESPACE/PVC.' }
