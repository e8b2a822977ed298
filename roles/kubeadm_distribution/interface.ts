export interface Params {
  /** Whether the step `nodes` waits for an answer. Default: false. */
  kubeadm_wait_for_api?: boolean
}
