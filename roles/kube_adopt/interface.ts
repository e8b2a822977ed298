import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Description } from './lib/description.js'

export interface Params {
  kube_description: Description
}

export interface Inputs {
  /** `tsplay init --from` sets this and the following. */
  kube_inventory_file: string
  kube_login: Settings
  kube_new_name: string
}
