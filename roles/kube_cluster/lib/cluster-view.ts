/** A node, as the API reports it. */
export interface KnownNode {
  readonly name: string
  readonly cordoned: boolean
  readonly ready: boolean
  /** Whether it is a voting etcd member. */
  readonly voter: boolean
  /** Whether it runs the API server, etcd, or both. */
  readonly server: boolean
  /** Whether it is an etcd member. */
  readonly etcd: boolean
  readonly version: string | null
  readonly addresses: readonly string[]
}

/** A member of etcd. */
export interface EtcdMember {
  /** The node name, a dash and eight hexadecimal digits. Empty until the member has started. */
  readonly name: string
  readonly address: string
  readonly learner: boolean
}

/** An inventory host that is a node or will become one. */
export interface InventoryHost {
  readonly name: string
  readonly server: boolean
  /** Whether it runs pods, and therefore has a Node object. */
  readonly agent: boolean
  readonly addresses: readonly string[]
}

/** A server's result from the distribution's `nodes` step. */
export interface ServerAnswer {
  readonly nodes: readonly KnownNode[]
  /** The etcd members on agentless servers, and whether each one responds. */
  readonly agentless: readonly (EtcdMember & { readonly healthy: boolean })[]
}

/** A node or an agentless server, with its host. */
export interface ClusterNode extends KnownNode {
  /** The inventory host, or null if none matches. */
  readonly host: string | null
  /** The etcd member of an agentless server. */
  readonly member: EtcdMember | null
}

export interface ClusterView {
  /** The servers that answered, in the order of the inventory. */
  readonly answering: readonly string[]
  readonly nodes: readonly ClusterNode[]
}

/** Matches the nodes reported by the first responding server to the inventory hosts. */
export function viewCluster(
  answers: ReadonlyMap<string, ServerAnswer>,
  hosts: readonly InventoryHost[],
): ClusterView {
  const [first] = answers.values()
  if (first === undefined) return { answering: [], nodes: [] }
  const nodes = [
    ...first.nodes.map((node) => ({ ...node, host: hostOf(node, hosts), member: null })),
    ...first.agentless.map((member) => agentlessNode(member, hosts)),
  ]
  // With an external database there are no etcd members, so an agentless server is only detected by its own response.
  const serversWithoutNode = hosts.filter(
    ({ name, agent }) => !agent && answers.has(name) && !nodes.some(({ host }) => host === name),
  )
  const others = serversWithoutNode.map(({ name, addresses }) => ({
    ...agentlessDefaults,
    name: name.toLowerCase(),
    host: name,
    addresses,
  }))
  return { answering: [...answers.keys()], nodes: [...nodes, ...others] }
}

const agentlessDefaults = {
  cordoned: false,
  ready: true,
  voter: false,
  server: true,
  etcd: false,
  version: null,
  member: null,
} as const

function agentlessNode(
  { healthy, ...member }: ServerAnswer['agentless'][number],
  hosts: readonly InventoryHost[],
) {
  const name = member.name.slice(0, -9) || member.address
  const addresses = [member.address]
  const voter = !member.learner
  const host = hostOf({ name, addresses }, hosts)
  return { ...agentlessDefaults, name, host, addresses, ready: healthy, voter, etcd: true, member }
}

/** Finds the inventory host of a node by name, falling back to its addresses. */
export const hostOf = (
  { name, addresses }: Pick<KnownNode, 'name' | 'addresses'>,
  hosts: readonly InventoryHost[],
) =>
  (
    hosts.find((host) => host.name.toLowerCase() === name) ??
    hosts.find((host) => host.addresses.some((address) => addresses.includes(address)))
  )?.name ?? null
