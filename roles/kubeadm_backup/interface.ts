export interface Params {
  /** The directory of the backup to verify. */
  kubeadm_verified: string
  /** The directory on the server that gets the snapshot. */
  kubeadm_saved_in: string
}

export interface Results {
  kubeadm_fetched_backup: string

  /** Whether the servers are empty, so that the restore creates a cluster on them first. */
  kubeadm_rebuilds: boolean
}
