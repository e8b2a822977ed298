import { isSource, without } from './blocks.js'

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

/** The same as the module kube_firewall_plan takes it. */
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

/** The addresses that a node may use towards the others. */
export function addressesOf(peer: FirewallPeer, dualStack: boolean): readonly string[] {
  const { nodeIps, externalIps, address, defaults } = peer
  const found = nodeIps.length > 0 ? nodeIps : [address, defaults?.ipv4, dualStack ? defaults?.ipv6 : null]
  const trimmed = [...found, ...externalIps].map((each) => (each ?? '').trim())
  return [...new Set(trimmed)].filter(isSource)
}

/**
 * Sources that stay allowed although no peer has their address. A node without facts may have more addresses than the
 * inventory lists, so while there is one, every node that is allowed now stays so.
 */
export function keptSources(
  peers: readonly FirewallPeer[],
  allowed: readonly AllowedSource[],
  /** A port that only nodes, or only servers, may use. */
  nodePort: string,
  /** Addresses of nodes that have left the cluster. */
  gone: readonly string[],
  /** Sources that are no nodes. */
  strangers: readonly string[],
): readonly string[] {
  if (peers.every((peer) => peer.nodeIps.length > 0 || peer.defaults !== null)) return []
  const nodes = allowed.filter(({ ports }) => ports.includes(nodePort)).map(({ from }) => from)
  return nodes
    .filter((from) => isSource(from) && !strangers.includes(from))
    .flatMap((from) => without(from, gone))
}
