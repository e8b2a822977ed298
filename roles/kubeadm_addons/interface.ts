export interface Params {
  /** The nodes must be Ready after this time. Default: any time. */
  kubeadm_ready_since?: number
  /** Whether to remove add-ons that left the inventory. Default: false. */
  kubeadm_prunes?: boolean
}
