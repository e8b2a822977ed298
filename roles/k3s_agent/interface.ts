import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  /** The token of the servers, for tasks/follow.yaml. */
  k3s_server_token_now: string
  /** A file that tasks/follow.yaml creates before it changes the token. */
  k3s_restart_marker: string
}

export interface Results {
  /** Whether tasks/follow.yaml has given the agent another token. */
  k3s_agent_token_changes: boolean
}

export interface Variables {
  k3s_agent_batches: string[][]
  k3s_agents_by_zone: Hosts
}
