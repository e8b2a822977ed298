argument_specs:
  main:
    short_description: Removes nodes from a cluster, without losing the quorum of etcd.
    options:
      cluster_remove_names: { type: list, elements: str, default: [], description: 'Nodes to remove: names of nodes or of hosts.' }
      cluster_remove_force: { type: bool, default: false, description: 'Continue if draining takes too long, or if etcd would keep quorum but not survive another failure.' }
      cluster_drain_timeout: { type: int, description: 'Time limit for draining a node, in seconds. Default: the timeout of cluster_drain, or 300.' }
      cluster_member_timeout: { type: int, default: 120, description: 'Time limit for the removal of an etcd member, in seconds.' }
      cluster_not_ready_timeout: { type: int, default: 90, description: 'How long to wait until the node of an unreachable host is NotReady, in seconds.' }
      cluster_successor_timeout: { type: int, default: 300, description: 'How long replace.yaml waits for a node that takes over, in seconds.' }
