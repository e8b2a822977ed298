import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  api_vip_nodes?: Hosts
}
