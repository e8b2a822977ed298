import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'
import type { TableState } from 'tsplay/roles/lib/host/firewall/restrictions.js'

export interface Params {
  firewall_nodes?: Hosts
  firewall_seen?: Hosts
  firewall_unknown_peers?: Hosts
  firewall_gone?: readonly string[]
  /** False for a host of a separate etcd. */
  firewall_is_node?: boolean
  /** Whether the run may close further ports of an installed node. A removal or a restore must not fail for that. Default: true. */
  firewall_closes_more?: boolean
  /** Whether the status compares the table with the lists. */
  firewall_checks_lists: boolean
}

export interface Inputs {
  /** The consent that the first enforcement of firewall_api_from blocks current clients. */
  firewall_cut_clients: unknown
}

export interface Results {
  /** Whether this run has changed the rules of the host. */
  firewall_changed: boolean
  firewall_state: TableState
  /** Whether this new host needs the table, and could not get nft as a package. */
  firewall_awaits_nft: boolean
}
