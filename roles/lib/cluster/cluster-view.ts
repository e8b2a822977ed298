import { type InventoryHost, matchHosts } from './host-match.js'

export type { InventoryHost }

/** A node, as the API reports it. */
export interface KnownNode {
  readonly name: string
  readonly cordoned: boolean
  readonly ready: boolean
  /** Set if its kubelet has stopped reporting. A node that reports a fault is only not Ready. */
  readonly silent?: boolean | undefined
  /** Whether it is a voting etcd member. */
  readonly voter: boolean
  /** Whether it runs the API server, etcd, or both. */
  readonly server: boolean
  /** Whether it is an etcd member. */
  readonly etcd: boolean
  readonly version: string | null
  readonly addresses: readonly string[]
  /** The machine ID of its host. */
  readonly machine?: string | null | undefined
  readonly labels?: Readonly<Record<string, string>> | undefined
  /** As `key=value:Effect`, without those that Kubernetes sets itself. */
  readonly taints?: readonly string[] | undefined
  /** The text of the annotation `tsplay.dev/record`. */
  readonly record?: string | undefined
  /** With k3s: when it has joined, and when its kubelet last reported its status. Both are ISO times of the cluster. */
  readonly created?: string | undefined
  readonly reported?: string | undefined
}

/** A member of etcd. */
export interface EtcdMember {
  /** The node name, a dash and eight hexadecimal digits. Empty until the member has started. */
  readonly name: string
  readonly address: string
  readonly learner: boolean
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
  const listed = first.nodes.map((node) => ({ ...node, member: null }))
  const nodes = matchHosts([...listed, ...first.agentless.map(agentlessNode)], hosts)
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

function agentlessNode({ healthy, ...member }: ServerAnswer['agentless'][number]): Omit<ClusterNode, 'host'> {
  const name = member.name.slice(0, -9) || member.address
  const addresses = [member.address]
  return { ...agentlessDefaults, name, addresses, ready: healthy, voter: !member.learner, etcd: true, member }
}
