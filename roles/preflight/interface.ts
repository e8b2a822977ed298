import type { Hosts, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** Whether tsplay has set up etcd on this host. */
  preflight_has_member: boolean
  preflight_reached: Hosts
  preflight_new_cluster?: boolean
  preflight_count?: number
  preflight_taken?: readonly string[]
}

export interface Results {
  preflight_reach: TaskResult
}

export interface Variables {
  preflight_hosts: Hosts
}
