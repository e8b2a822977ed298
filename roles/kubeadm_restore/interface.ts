export interface Results {
  /** Whether the servers are empty, so that the restore creates a cluster on them first. */
  kubeadm_rebuilds: boolean
}
