export interface Params {
  /** The hosts that the survey reads. Default: all. */
  kube_reads?: 'all' | 'servers'
  /** The hosts that must be empty or belong to this cluster. Default: all. */
  kube_refuses?: 'all' | 'servers' | 'none'
  /** What reset.yaml does: it resets the `cluster` or `nodes`, and may `rebuild` the one, or `rejoin` the others. */
  kube_reset_kind: 'cluster' | 'rebuild' | 'nodes' | 'rejoin'
  /** What restore.yaml restores. */
  kube_restore_kind: 'cluster' | 'volumes'
  /** Whether the run must include all servers. Default: true. */
  k3s_needs_all_servers?: boolean
  /** Whether the run follows a channel of k3s to a new minor version. Default: false. */
  k3s_crosses_minor?: boolean
  /** The hosts that a reset will install again. */
  kube_returning_hosts: readonly string[]
  /** The nodes whose routes to pods are updated. */
  kubeadm_routed_hosts: readonly string[]
  /** The nodes that kubeadm's parts prepare and create. Default: all, and the etcd hosts. */
  kubeadm_part_hosts?: readonly string[]
}
