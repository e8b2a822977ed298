/** A node, as the API reports it. */
export interface KnownNode {
  readonly name: string
  readonly cordoned: boolean
  readonly ready: boolean
  /** Its etcd votes. */
  readonly voter: boolean
  /** It serves the API, stores data, or both. */
  readonly server: boolean
  /** It stores data of etcd. */
  readonly etcd: boolean
  readonly version: string | null
  readonly addresses: readonly string[]
}

/** A member of etcd. */
export interface EtcdMember {
  /** The name of its node, a dash and eight hexadecimal digits; empty until it has started. */
  readonly name: string
  readonly address: string
  readonly learner: boolean
}

/** A host of the inventory that is, or is to be, a node. */
export interface InventoryHost {
  readonly name: string
  readonly server: boolean
  /** It runs pods, so the cluster has a node for it. */
  readonly agent: boolean
  readonly addresses: readonly string[]
}

/** The answer of a server in the step `nodes` of a distribution. */
export interface ServerAnswer {
  readonly nodes: readonly KnownNode[]
  /** Members of etcd whose server runs no agent, and whether that server answers. */
  readonly agentless: readonly (EtcdMember & { readonly healthy: boolean })[]
}

/** A node or an agentless server, with its host. */
export interface ClusterNode extends KnownNode {
  /** null: no host of the inventory. */
  readonly host: string | null
  /** The etcd member of an agentless server. */
  readonly member: EtcdMember | null
}

export interface ClusterView {
  /** The servers that answered, in the order of the inventory. */
  readonly answering: readonly string[]
  readonly nodes: readonly ClusterNode[]
}

/** Matches the nodes of the first answer to the hosts of the inventory. */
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
  // With another database there are no members: a server without an agent is only known by its answer.
  const silent = hosts.filter(
    ({ name, agent }) => !agent && answers.has(name) && !nodes.some(({ host }) => host === name),
  )
  const others = silent.map(({ name, addresses }) => ({
    ...withoutNode,
    name: name.toLowerCase(),
    host: name,
    addresses,
  }))
  return { answering: [...answers.keys()], nodes: [...nodes, ...others] }
}

const withoutNode = {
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
  return { ...withoutNode, name, host, addresses, ready: healthy, voter, etcd: true, member }
}

/** By name, else by address. */
export const hostOf = (
  { name, addresses }: Pick<KnownNode, 'name' | 'addresses'>,
  hosts: readonly InventoryHost[],
) =>
  (
    hosts.find((host) => host.name.toLowerCase() === name) ??
    hosts.find((host) => host.addresses.some((address) => addresses.includes(address)))
  )?.name ?? null
