import { defaultAddress, type HostNetwork, type NetworkNode, runsByDefaultRoute } from './node-network.js'

type Route = HostNetwork['defaults'][4]

interface NetworkFacts {
  readonly interfaces: readonly { name: string; ipv4?: readonly string[]; ipv6?: readonly string[] }[]
  readonly default_ipv4?: Route
  readonly default_ipv6?: Route
}

/** A node in the input format of the k3s_node_network module. */
export interface GivenNode {
  readonly host: string
  readonly address: string
  readonly node_ip: string | readonly string[] | null
  readonly flannel_iface: string | null
  readonly facts: {
    readonly network?: NetworkFacts | undefined
    readonly k3s?: { role: string | null; node_ip: string | null; flannel_iface: string | null } | undefined
  } | null
}

export function readNode({
  host,
  address,
  facts,
  node_ip: nodeIp,
  flannel_iface: flannelIface,
}: GivenNode): NetworkNode {
  const k3s = facts?.k3s
  return {
    host,
    address,
    network: facts?.network ? readNetwork(facts.network) : null,
    wanted: { nodeIp: nodeIp === null ? null : [nodeIp].flat().join(','), flannelIface },
    current: k3s?.role ? { nodeIp: k3s.node_ip ?? null, flannelIface: k3s.flannel_iface ?? null } : null,
  }
}

const noRoute: Route = { address: null, interface: null }

const readNetwork = ({
  interfaces,
  default_ipv4 = noRoute,
  default_ipv6 = noRoute,
}: NetworkFacts): HostNetwork => ({
  interfaces: interfaces.map(({ name, ipv4 = [], ipv6 = [] }) => ({ name, addresses: [...ipv4, ...ipv6] })),
  defaults: { 4: default_ipv4, 6: default_ipv6 },
})

/**
 * Maps each host to the few nodes that affect its network choice, in input order: the host itself, the first two nodes with the
 * same default address, and the first two that already run on their default route. Both IP families are considered.
 */
export function nodesToCompare(given: readonly GivenNode[]): Readonly<Record<string, readonly GivenNode[]>> {
  const nodes = given.map(readNode)
  const chosen = nodes.map((_, at) => new Set([at]))
  for (const family of [4, 6] as const) {
    const cluster = { families: [family], flannel: true }
    const established = nodes
      .flatMap((node, at) => (runsByDefaultRoute(node, cluster) ? [at] : []))
      .slice(0, 2)
    const addresses = nodes.map(({ network }) => network && defaultAddress(network, cluster))
    const indexesByAddress = new Map<string | null, number[]>()
    for (const [at, address] of addresses.entries())
      if (address !== null)
        indexesByAddress.set(address, [...(indexesByAddress.get(address) ?? []), at].slice(0, 2))
    for (const [at, address] of addresses.entries())
      for (const other of [...established, ...(indexesByAddress.get(address) ?? [])]) chosen[at]!.add(other)
  }
  const inOrder = (indexes: ReadonlySet<number>) => [...indexes].sort((a, b) => a - b).map((at) => given[at]!)
  return Object.fromEntries(given.map(({ host }, at) => [host, inOrder(chosen[at]!)]))
}
