export interface Params {
  /** Default: the option `force`. */
  kube_reset_force?: boolean
}

export interface Results {
  kube_reset_volumes: readonly string[]
}
