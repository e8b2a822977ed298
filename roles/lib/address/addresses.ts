import { firstOf } from '../cluster/interfaces.js'
import type { Text } from '../cluster/types.js'
import { chooseAddress, currentAddress, isBehindNat, type Peers } from './choice.js'
import { type AddressNode, cardWith, isLoopback, isName } from './node.js'

/** The entry of a host in `kube_found_addresses`. */
export interface FoundAddress {
  /** The default of `cluster_node_ip`. Null if the distribution finds the address by itself. */
  readonly node_ip: Text
  /** The name or address under which other nodes connect to the node. */
  readonly address: string
  /** The address and the card of a new node, for the plan; otherwise null. */
  readonly shown: Text
  readonly problem: Text
}

/** What `look.sh` has found on a host. */
export interface Probe {
  readonly arrival: Text
  readonly unresolved: readonly string[]
}

/** Whether the inventory leaves a node's address open. It does not if it lists an address of the host. */
export const needsChoice = (node: Pick<AddressNode, 'listed' | 'networks' | 'cards'>): boolean =>
  node.networks.length > 0 || cardWith(node, node.listed) === undefined

/** Returns the kind of the API endpoint in use, or null for a new cluster or a load balancer. It must not change. */
function endpointInUse(nodes: readonly AddressNode[]): 'listed' | 'address' | null {
  const servers = nodes.filter(({ server }) => server)
  const endpoints = servers.flatMap(({ installed }) => installed?.endpoints ?? [])
  if (servers.some(({ listed }) => endpoints.includes(listed))) return 'listed'
  return servers.some((node) => endpoints.includes(firstOf(currentAddress(node) ?? ''))) ? 'address' : null
}

/** Returns the names of the servers, if it is still open whether the nodes use them. */
export const namesToResolve = (nodes: readonly AddressNode[]): string[] =>
  endpointInUse(nodes) === null
    ? nodes.flatMap(({ server, isFixed, listed }) => (server && !isFixed && isName(listed) ? listed : []))
    : []

function peersOf(nodes: readonly AddressNode[]): Peers {
  const hostsByDefault = new Map<Text, string[]>()
  for (const { host, byDefault } of nodes)
    if (byDefault !== null)
      hostsByDefault.set(byDefault, [...(hostsByDefault.get(byDefault) ?? []), host].slice(0, 2))
  return {
    twinOf: ({ host, byDefault }) => hostsByDefault.get(byDefault)?.find((other) => other !== host),
    running: nodes.flatMap((node) => currentAddress(node) ?? []).map(firstOf),
    useDefaultRoute: nodes.some(
      (node) => node.installed && firstOf(currentAddress(node) ?? '') === node.byDefault,
    ),
  }
}

/**
 * Decides the address of each node whose inventory entry leaves it open.
 * @param isSingle whether the cluster has only one node, which may use its loopback address
 */
export function findAddresses(
  nodes: readonly AddressNode[],
  probes: Readonly<Record<string, Probe | undefined>>,
  isSingle: boolean,
): Record<string, FoundAddress> {
  const peers = peersOf(nodes)
  const inUse = endpointInUse(nodes)
  // Kubernetes' programs do not ask mDNS, although getent may.
  const resolvesNames =
    !namesToResolve(nodes).some((name) => /\.local\.?$/i.test(name)) &&
    Object.values(probes).every((probe) => !probe?.unresolved.length)

  function keepsListed(node: AddressNode): boolean {
    if (isLoopback(node.listed)) return isSingle && inUse === 'listed'
    if (inUse !== null) return inUse === 'listed'
    return node.networks.length === 0 && !isBehindNat(node, peers) && (resolvesNames || !isName(node.listed))
  }

  function decide(node: AddressNode): FoundAddress {
    const { address, problem } = chooseAddress(node, peers, probes[node.host]?.arrival ?? null)
    if (address === null) return { node_ip: null, address: node.listed, shown: null, problem }
    const first = firstOf(address)
    const isGiven = node.given.address !== null || node.given.card !== null
    // A distribution takes the listed address if the host has it, otherwise that of the default route.
    const isImplied = first === node.byDefault && (first === node.listed || !cardWith(node, node.listed))
    return {
      node_ip: isGiven || isImplied ? null : address,
      address: keepsListed(node) ? node.listed : first,
      shown: node.installed ? null : `${address} on ${cardWith(node, first)?.name ?? 'no network interface'}`,
      problem,
    }
  }

  const isLocal = ({ listed, networks }: AddressNode) =>
    isSingle && isLoopback(listed) && networks.length === 0
  const open = nodes.filter((node) => !node.isFixed && needsChoice(node) && !isLocal(node))
  return Object.fromEntries(open.map((node) => [node.host, decide(node)]))
}
