import type { Hosts, TaskResult } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Gathered, Installations } from './lib/installations.js'
import type { Owner } from './lib/owner.js'

export interface Params {
  /** False: roles use the settings of installed nodes, not those of the inventory. Default: true. */
  kube_configures?: boolean
  /** Whether the operation is a restore. Default: false. */
  kube_restores?: boolean
  /** Facts that the caller has just gathered. Default: the role reads the host. */
  kube_fresh_facts?: Gathered
}

export interface Results {
  /** It has no installations if the host is unreachable. */
  kube_installation: Installations & TaskResult
  kube_owner: Owner
  /** Whether roles use the settings of the installed node. */
  kube_keeps_settings: boolean
}

export interface Variables {
  kube_api_names: readonly string[]
  kube_reset_report: { found: string[]; remaining: string[] }
  kube_unread_servers: Hosts
}
