import type { ResultOf } from 'tsplay/roles/kube_cluster/lib/result.js'
import type { Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Due } from './lib/change.js'
import type { k3sServiceState } from './library/k3s_service_state.js'

export interface Params {
  /** Whether to start k3s without waiting for the node. Default: false. */
  k3s_start_only?: boolean
  k3s_keeps_files?: boolean
}

export interface Results {
  k3s_state: ResultOf<typeof k3sServiceState>
  /** What the node needs. */
  k3s_due: Due
}

export interface Variables {
  k3s_from_release: Text
  k3s_left_file: string
  k3s_loaded_file: string
}
