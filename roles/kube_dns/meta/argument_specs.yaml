argument_specs:
  main:
    short_description: Scales CoreDNS with the number of nodes, and spreads it over them.
    options:
      cluster_dns_nodes_per_replica: { type: int, context: { place: first server }, description: 'CoreDNS gets a replica for every so many nodes. Default: tsplay does not scale it.' }
      cluster_dns_timeout: { type: int, default: 300, description: 'How long to wait for the replicas of CoreDNS, in seconds.' }
