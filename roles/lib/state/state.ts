import type { Remedy } from 'tsplay/kit'
import type { Placement } from '../applications/placement.js'
import type { ClusterNode, ServerAnswer } from '../cluster/cluster-view.js'
import type { HostIdentity, InventoryHost } from '../cluster/host-match.js'
import type { ClusterInfo, EmptyToken, Text } from '../cluster/types.js'
import type { NodeRelease } from '../cluster/version-skew.js'
import type { MovePlan } from '../volumes/move/plan.js'
import type { Volume } from '../volumes/volumes.js'
import type { Spec } from './spec.js'

/** A host that the survey has read. */
export interface HostState {
  /** The role of its installation, or null if it has none. */
  readonly role: 'server' | 'agent' | null
  readonly running: boolean
  readonly release: Text
  /** The name that its node has, or will get. */
  readonly node: string
  readonly identity: HostIdentity | null
  /** The addresses of its interfaces. */
  readonly addresses?: readonly string[]
  /** The node addresses in the settings of its installation. */
  readonly pinned?: readonly string[]
  /** The reason why the host must be left alone, or null. */
  readonly foreign: Text
  /** Set if an unfinished restore has begun to replace the data of this server. */
  readonly restoring?: boolean
  readonly emptyToken?: EmptyToken
  /** Set for a node whose servers are all empty. */
  readonly orphaned?: boolean
  /** Whether it has the data of an etcd member. */
  readonly hasMemberData?: boolean
  /** With k3s: the address that it joins, and the extra names in the certificate of its API. */
  readonly joins?: string | undefined
  readonly apiNames?: readonly string[]
}

/** A pod that a drain cannot simply evict. */
export interface HeldPod {
  readonly node: string
  /** NAMESPACE/NAME */
  readonly name: string
  readonly controlled: boolean
  /** The disruption budgets that cover the pod, and allow no disruption now. */
  readonly budgets: readonly string[]
}

/** An agent of the run that does not answer. */
export interface Absence {
  readonly host: string
  /** The name of its node, or else of the host. */
  readonly name: string
  /** False only if the host is known to be no node. */
  readonly mayBeNode: boolean
  /** The first address of its node in each IP family. Kubelets list the internal ones first. */
  readonly addresses: readonly string[]
  /** The warning if it is skipped, otherwise null. */
  readonly skipped: Text
  /** The ways on if it stops the run. */
  readonly remedies: readonly Remedy[]
}

/** What the hosts and the API have now. */
export interface State {
  /** An unreachable host has no entry, nor has an agent outside the run. */
  readonly hosts: Readonly<Record<string, HostState | undefined>>
  /** The answers of the API servers, in the order of the inventory. Empty if the API is down. */
  readonly answers: readonly (ServerAnswer & { readonly host: string })[]
  /** The nodes and the agentless servers of the first answer. */
  readonly nodes: readonly ClusterNode[]
  /** The voters of an etcd that has no leader. */
  readonly leaderless?: ClusterInfo['leaderless']
  /** The agents of the run that do not answer. Only a plan has them. */
  readonly absent?: readonly Absence[] | undefined
  /** These are read only if a plan needs them. */
  readonly volumes?: readonly Volume[] | undefined
  readonly moves?: MovePlan | undefined
  readonly pods?: readonly HeldPod[] | undefined
  readonly workloads?: readonly Placement[] | undefined
  /** The nodes that have stopped reporting while the plan waited for that. */
  readonly silenced?: readonly string[] | undefined
  /** The metrics of each API server on its start and on deprecated APIs. The text is empty if they cannot be read. */
  readonly metrics?: readonly { readonly host: string; readonly text: string }[] | undefined
}

/** A host that has not joined gets its name from the inventory. */
const namedIdentity = (host: HostState | undefined): HostIdentity | null =>
  host?.identity?.joined === false && !host.foreign
    ? { ...host.identity, node: host.node }
    : (host?.identity ?? null)

/** Returns the hosts of the inventory with their identities, as `matchHosts` takes them. */
export const inventoryHosts = ({ nodes }: Spec, { hosts }: Pick<State, 'hosts'>): InventoryHost[] =>
  nodes.map(({ host, server, kubelet, addresses }) => ({
    name: host,
    server,
    agent: kubelet,
    addresses,
    identity: namedIdentity(hosts[host]),
  }))

/** Returns the release of each node that is none of these hosts. It is that of the kubelet, or else that of the installation. */
export function otherReleases(
  spec: Spec,
  state: State,
  hosts: readonly string[],
): (NodeRelease & { readonly server: boolean })[] {
  const found = new Map<string, { server: boolean; release: string }>()
  for (const { host, server } of spec.nodes) {
    const { role = null, release = null, foreign } = state.hosts[host] ?? {}
    if (role !== null && release !== null && !foreign) found.set(host, { server, release })
  }
  for (const { name, host, server, version } of state.nodes)
    if (version !== null) found.set(host ?? name, { server, release: version })
  for (const host of hosts) found.delete(host)
  return [...found].map(([name, { server, release }]) => ({ name, server, from: release, to: release }))
}

export type QueryResult = ClusterInfo & { readonly host: string }

/** The result of a server that has answered. `item` is set if a host of the batch has asked it. */
export type Answer = Omit<QueryResult, 'nodes'> & ServerAnswer & { readonly item?: string }
