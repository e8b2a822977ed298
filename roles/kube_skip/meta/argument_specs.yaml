argument_specs:
  main:
    short_description: Excludes agents that do not respond from the run.
    options:
      cluster_skip_unreachable: { type: bool, default: false, description: 'Continue without this agent if it does not respond to SSH. Servers are never skipped.' }
