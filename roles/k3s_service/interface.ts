import type { ResultOf } from 'tsplay/roles/lib/cluster/result.js'
import type { TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Due } from 'tsplay/roles/lib/k3s/service/change.js'
import type { k3sServiceState } from './library/k3s_service_state.js'

export interface Params {
  /** Whether to start k3s without waiting for the node. Default: false. */
  k3s_start_only?: boolean
  k3s_keeps_files?: boolean
  /** Whether this run starts the binary that it installs. Default: false. */
  k3s_starts_next?: boolean
  /** The packaged charts whose first pods are still to come. Default: none. */
  k3s_awaited_charts?: readonly string[]
  /** Whether first-pods.yaml checks the pod network. */
  k3s_checks_network_early: boolean

  k3s_release_asked?: Text
  k3s_images?: readonly string[]
}

export interface Results {
  k3s_state: ResultOf<typeof k3sServiceState>
  /** What the node needs. */
  k3s_due: Due
  /** The name of the node, if this run has started it for the first time. */
  k3s_new_node: string
  /** Whether this run has started the node without waiting for it. */
  k3s_started_early: boolean

  /** Set once the files of the release are on the host. */
  k3s_at_hand: boolean
  k3s_archive_manifest: TaskResult
}

export interface Variables {
  k3s_from_release: Text
  k3s_left_file: string
  k3s_loaded_file: string
}
