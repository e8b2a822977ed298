import type { Hosts } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Params {
  api_vip_nodes?: Hosts
}
