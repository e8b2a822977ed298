import type { Hosts, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** Whether tsplay has set up etcd on this host. */
  preflight_has_member: boolean
  preflight_reached: Hosts
  preflight_reached_endpoint: string
  preflight_new_cluster?: boolean
  /** Whether the firewalls of the other nodes admit this host already, because it is a node with these addresses. */
  preflight_is_admitted?: boolean
  preflight_count?: number
  preflight_taken?: readonly string[]
}

export interface Results {
  preflight_reach: TaskResult
}

export interface Variables {
  preflight_hosts: Hosts
}
