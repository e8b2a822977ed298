import type { ClusterNode } from '../cluster/cluster-view.js'
import { matchHosts } from '../cluster/host-match.js'
import { readRecord } from '../cluster/node-record.js'
import { quorumOf } from '../cluster/quorum.js'
import type { Text } from '../cluster/types.js'
import type { NodeSpec, Spec } from './spec.js'
import { type HostState, inventoryHosts, type State } from './state.js'

/** The relation of a host to the cluster. */
export type Condition =
  /** It is unreachable, or outside the run. */
  | 'unread'
  /** It has another cluster, or an unreadable installation. */
  | 'foreign'
  /** It has a cluster, but all servers are empty. */
  | 'orphaned'
  /** It is empty, and has no known node. */
  | 'new'
  /** It is empty, and matches a node by its record or address. */
  | 'reinstalled'
  /** It is empty, and another machine's node has its name. */
  | 'namesake'
  /** It has the data of an etcd member that the cluster has removed. */
  | 'expelled'
  /** It runs a second cluster with the same CA. */
  | 'split'
  /** It is an agent that is down, and joins an address that no server has. */
  | 'stranded'
  /** It has joined, but its node still belongs to its former installation. */
  | 'rejected'
  /** It has joined, but has no node. */
  | 'unregistered'
  | 'member'

export interface Machine {
  readonly host: string
  readonly server: boolean
  readonly condition: Condition
  /** Its node. For a namesake, the node that has its name. */
  readonly node: ClusterNode | null
}

export interface Member {
  readonly name: string
  readonly host: Text
  /** Whether its host is empty, or not in the inventory. */
  readonly isGone: boolean
  readonly votes: boolean
}

/** The judgement that `status`, the plan and `restore` share. */
export interface Assessment {
  readonly machines: readonly Machine[]
  /** The nodes without a host. */
  readonly unlisted: readonly ClusterNode[]
  /** The members of etcd, or null if they are unknown. */
  readonly members: readonly Member[] | null
  /** Whether too many members are gone for a quorum. */
  readonly needsRestore: boolean
}

export const isEmpty = ({ condition }: Machine): boolean =>
  ['new', 'reinstalled', 'namesake'].includes(condition)

/**
 * Whether the node's own machine is empty, as after a reset: the host of its record has its machine ID and its address.
 * Copies of one image may share an ID, which then proves nothing. A new operating system has a new ID.
 */
export function isEmptied({ hosts, nodes }: State, node: ClusterNode): boolean {
  const { host, machine, addresses, record } = node
  const found = hosts[host ?? '']
  if (!machine || found?.identity?.machine !== machine || readRecord(record)?.login?.host !== host)
    return false
  const isShared =
    nodes.some((other) => other.name !== node.name && other.machine === machine) ||
    Object.values(hosts).some((other) => other !== found && other?.identity?.machine === machine)
  const isEmpty = found.role === null && !found.running && !found.foreign && !found.identity.joined
  return isEmpty && !isShared && addresses.some((address) => found.addresses?.includes(address))
}

/** Whether the kubelet of a node may still run. A member without a Node object has only its health. */
export const isReporting = (state: State, node: ClusterNode): boolean =>
  node.member ? node.ready : !node.silent && !state.silenced?.includes(node.name) && !isEmptied(state, node)

/** Judges a server that has etcd data, but no member. */
function outsiderCondition({ answers, nodes, hosts }: State, host: string): Condition {
  if (answers.some((answer) => answer.host === host)) return 'split'
  // Only the restore may join its servers.
  if (Object.values(hosts).some((each) => each?.restoring)) return 'unregistered'
  // A cluster without records may be the empty one that a removed server has started.
  return nodes.some(({ record }) => record) ? 'expelled' : 'split'
}

export function isApiAddress({ nodes }: Spec, { hosts }: State, address: string): boolean {
  return nodes.some(({ host, server, addresses }) => {
    const { addresses: own = [], apiNames = [] } = hosts[host] ?? {}
    return server && [host, ...addresses, ...own, ...apiNames].includes(address)
  })
}

function joinedCondition(spec: Spec, state: State, wanted: NodeSpec, node: ClusterNode | null): Condition {
  const { hasMemberData, joins, identity, role } = state.hosts[wanted.host]!
  if (state.answers.length === 0) return 'member'
  if (
    wanted.etcd &&
    role === 'server' &&
    hasMemberData &&
    !node?.etcd &&
    state.nodes.some(({ etcd }) => etcd)
  )
    return outsiderCondition(state, wanted.host)
  const own = state.answers.find(({ host }) => host === wanted.host)
  if (node === null && own?.nodes.some(({ name }) => name === identity?.node)) return 'split'
  if (node?.ready) return 'member'
  if (!wanted.server && joins && !isApiAddress(spec, state, joins)) return 'stranded'
  if (node === null) return wanted.kubelet ? 'unregistered' : 'member'
  const isOtherMachine = Boolean(node.machine && identity?.machine) && node.machine !== identity?.machine
  return spec.distribution === 'k3s' && isOtherMachine ? 'rejected' : 'member'
}

function emptyMachine(
  { nodes }: State,
  found: HostState,
  own: ClusterNode | null,
): Pick<Machine, 'condition' | 'node'> {
  const named = nodes.find(({ name }) => name === found.node)
  if (named && named !== own) return { condition: 'namesake', node: named }
  // An agent with a new name needs nothing of its former node.
  return named || own?.etcd ? { condition: 'reinstalled', node: own } : { condition: 'new', node: null }
}

function machineOf(spec: Spec, state: State, wanted: NodeSpec, node: ClusterNode | null): Machine {
  const { host, server } = wanted
  const found = state.hosts[host]
  if (found === undefined) return { host, server, node, condition: 'unread' }
  if (found.foreign) return { host, server, node, condition: found.orphaned ? 'orphaned' : 'foreign' }
  if (found.identity?.joined === false) return { host, server, ...emptyMachine(state, found, node) }
  return { host, server, node, condition: joinedCondition(spec, state, wanted, node) }
}

function listedMembers(spec: Spec, state: State): Omit<Member, 'isGone'>[] | null {
  if (state.answers.length > 0)
    return state.nodes.flatMap(({ name, host, etcd, ready, voter }) =>
      etcd ? { name, host, votes: ready && voter } : [],
    )
  if (!state.leaderless) return null
  const members = state.leaderless.map((member) => ({
    name: member.name,
    addresses: [member.address],
    etcd: true,
    member,
  }))
  return matchHosts(members, inventoryHosts(spec, state)).map(({ name, host }) => ({
    name,
    host,
    votes: false,
  }))
}

export function assess(spec: Spec, state: State): Assessment {
  const nodes = new Map(state.nodes.map((node) => [node.host, node]))
  const machines = spec.nodes.map((wanted) => machineOf(spec, state, wanted, nodes.get(wanted.host) ?? null))
  const empty = new Set(machines.filter(isEmpty).map(({ host }) => host))
  const members =
    listedMembers(spec, state)?.map((member) => ({
      ...member,
      isGone: member.host === null || empty.has(member.host),
    })) ?? null
  const remaining = members?.filter(({ isGone }) => !isGone) ?? []
  return {
    machines,
    unlisted: state.nodes.filter(({ host }) => host === null),
    members,
    needsRestore:
      state.answers.length === 0 && members !== null && remaining.length < quorumOf(members.length),
  }
}
