export interface Params {
  /** Hosts outside the play, such as those of etcd. Default: none. */
  kube_bundle_hosts?: readonly string[]
}
