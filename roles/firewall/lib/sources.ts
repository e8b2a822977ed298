import { ipVersion } from 'tsplay/kit'

/** Another node of the cluster, with its known source addresses. */
export interface FirewallPeer {
  readonly host: string
  readonly server: boolean
  /** `node-ip`; if there is one, it is the only address within the cluster. */
  readonly nodeIps: readonly string[]
  readonly externalIps: readonly string[]
  /** The address in the inventory. */
  readonly address: string
  /** The addresses of its default routes; null: this run has no facts of it. */
  readonly defaults: { readonly ipv4: string | null; readonly ipv6: string | null } | null
}

/** A source that a current rule of tsplay allows. */
export interface AllowedSource {
  readonly from: string
  readonly ports: readonly string[]
}

/** The addresses that a node may use towards the others. */
export function addressesOf(peer: FirewallPeer, dualStack: boolean): readonly string[] {
  const { nodeIps, externalIps, address, defaults } = peer
  const found = nodeIps.length > 0 ? nodeIps : [address, defaults?.ipv4, dualStack ? defaults?.ipv6 : null]
  const trimmed = [...found, ...externalIps].map((each) => (each ?? '').trim())
  return [...new Set(trimmed)].filter((each) => ipVersion(each) !== null)
}

/**
 * Sources that stay allowed although no peer has their address. A node without facts may have more addresses than the
 * inventory lists, so while there is one, every node that is allowed now stays so.
 */
export function keptSources(
  peers: readonly FirewallPeer[],
  allowed: readonly AllowedSource[],
  /** The port that only nodes may use. */
  nodePort: string,
  /** Sources of nodes that have left the cluster, and of others that are no nodes. */
  strangers: readonly string[],
): readonly string[] {
  if (peers.every((peer) => peer.nodeIps.length > 0 || peer.defaults !== null)) return []
  const nodes = allowed.filter(({ ports }) => ports.includes(nodePort)).map(({ from }) => from)
  return nodes.filter((from) => ipVersion(from) !== null && !strangers.includes(from))
}
