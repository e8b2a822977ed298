import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

export interface Params {
  firewall_nodes?: Hosts
  firewall_seen?: Hosts
  firewall_unknown_peers?: Hosts
  firewall_gone?: readonly string[]
  firewall_restricts?: boolean
  /** Whether the run may close further ports of an installed node. A removal or a restore must not fail for that. Default: true. */
  firewall_closes_more?: boolean
}

export interface Inputs {
  /** The consent that the first enforcement of firewall_api_from blocks current clients. */
  firewall_cut_clients: unknown
}

export interface Results {
  /** Whether this run has changed the rules of the host. */
  firewall_changed: boolean
}
