export interface Params {
  /** The programs to activate. */
  kubeadm_activated: readonly string[]
}

export interface Variables {
  kubeadm_node_programs: readonly string[]
}
