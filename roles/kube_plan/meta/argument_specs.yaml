argument_specs:
  main:
    short_description: Chooses the hosts that join and leave, and makes the plan of an operation.
    options: {}
  members:
    short_description: Plans which hosts join the cluster and which leave it. Changes nothing.
    options:
      cluster_scale_pool: { type: str, description: 'The group of agents to resize. Default: the whole inventory.' }
      cluster_scale_replicas: { type: int, description: 'Number of hosts of the pool that should be nodes. Default: all.' }
      cluster_scale_prune: { type: bool, default: false, description: Remove nodes that are not in the inventory. }
      cluster_scale_old: { type: list, elements: str, default: [], description: 'For replace.yaml: the hosts or groups to replace.' }
