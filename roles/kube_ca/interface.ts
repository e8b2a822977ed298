import type { Text } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Params {
  /** Default: this host. */
  kube_ca_host?: Text
}
