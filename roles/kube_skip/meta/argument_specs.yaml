argument_specs:
  main:
    short_description: Leaves the agents that do not answer out of the run
    options:
      cluster_skip_unreachable: { type: bool, default: false, description: 'Continue without this agent if it does not answer on SSH. Servers are never skipped.' }
