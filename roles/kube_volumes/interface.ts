import type { TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Volume } from './lib/volumes.js'

export interface Params {
  /** The server to ask. Default: `kube_kubectl_host`. */
  kube_volumes_host?: Text
  /** The names of the nodes that leave. */
  kube_volumes_leaving: readonly string[]
  /** The claims of Pending pods. */
  kube_awaited_claims: readonly { claim: string; pod: string }[]
}

export interface Results {
  kube_volume_list: TaskResult & { volumes?: readonly Volume[] }
  kube_volume_directories: TaskResult
  kube_awaited_volumes: { volumes?: readonly Volume[]; nodes?: readonly string[] }
  /** The directories that Pending pods need on this host, and that do not exist. */
  kube_missing_directories: TaskResult
}
