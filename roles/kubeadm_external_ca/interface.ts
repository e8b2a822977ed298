export interface Params {
  /** Whether this host creates the cluster. Default: false. */
  kubeadm_creates?: boolean
}
