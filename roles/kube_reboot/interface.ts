export interface Params {
  /** The value of `drain` if the user gives none. Default: false. */
  kube_drains_by_default?: boolean
}
