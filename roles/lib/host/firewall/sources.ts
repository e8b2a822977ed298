import { isSource, without } from './blocks.js'

/** Another node of the cluster, with its known source addresses. */
export interface FirewallPeer {
  readonly host: string
  readonly server: boolean
  /** The `node-ip` addresses. If set, the node uses no other internal address. */
  readonly nodeIps: readonly string[]
  readonly externalIps: readonly string[]
  /** The address in the inventory. */
  readonly address: string
  /** The addresses of the node's default routes, or null if its facts were not gathered. */
  readonly defaults: { readonly ipv4: string | null; readonly ipv6: string | null } | null
}

/** A peer in the argument format of the module kube_firewall_plan. */
export interface GivenPeer extends Pick<FirewallPeer, 'host' | 'server' | 'address'> {
  readonly node_ips: readonly string[]
  readonly external_ips: readonly string[]
  readonly facts:
    | {
        readonly [Route in 'default_ipv4' | 'default_ipv6']?: { readonly address: string | null } | undefined
      }
    | null
}

export const readPeer = ({
  facts,
  node_ips: nodeIps,
  external_ips: externalIps,
  ...rest
}: GivenPeer): FirewallPeer => ({
  ...rest,
  nodeIps,
  externalIps,
  defaults: facts && { ipv4: facts.default_ipv4?.address ?? null, ipv6: facts.default_ipv6?.address ?? null },
})

/** A source that a current rule of tsplay allows. */
export interface AllowedSource {
  readonly from: string
  readonly ports: readonly string[]
}

/** Returns the source addresses that a node may use to reach other nodes. */
export function addressesOf(peer: FirewallPeer, dualStack: boolean): readonly string[] {
  const { nodeIps, externalIps, address, defaults } = peer
  const found = nodeIps.length > 0 ? nodeIps : [address, defaults?.ipv4, dualStack ? defaults?.ipv6 : null]
  const trimmed = [...found, ...externalIps].map((each) => (each ?? '').trim())
  return [...new Set(trimmed)].filter(isSource)
}

/**
 * Returns the currently allowed sources that must be preserved. A node without facts may have more addresses than the
 * inventory lists, so all allowed node addresses are kept as long as any peer lacks facts.
 */
export function keptSources(
  peers: readonly FirewallPeer[],
  allowed: readonly AllowedSource[],
  /** A port that only nodes, or only servers, may use. */
  nodePort: string,
  /** Addresses of nodes that have left the cluster. */
  removedAddresses: readonly string[],
  /** Allowed sources that are not nodes. */
  nonNodeSources: readonly string[],
): readonly string[] {
  if (peers.every((peer) => peer.nodeIps.length > 0 || peer.defaults !== null)) return []
  const nodes = allowed.filter(({ ports }) => ports.includes(nodePort)).map(({ from }) => from)
  return nodes
    .filter((from) => isSource(from) && !nonNodeSources.includes(from))
    .flatMap((from) => without(from, removedAddresses))
}
