import type { ClusterNode } from '../cluster/cluster-view.js'
import { membersOf } from '../cluster/quorum.js'
import { type Assessment, assess, type Machine } from '../state/assessment.js'
import type { Change } from '../state/request.js'
import type { NodeSpec, Spec } from '../state/spec.js'
import type { Absence, State } from '../state/state.js'

/** The spec and the state, with the lookups that the rules share. */
export interface Cluster {
  readonly spec: Spec
  readonly state: State
  readonly assessment: Assessment
  /** The etcd members that will not work without a repair. A member that is only not Ready may recover by itself. */
  readonly lostMembers: readonly ClusterNode[]
  /** The number of etcd members, or of the hosts that should be members if that is larger. */
  readonly memberCount: number
  /** Whether no other node can take the pods of a drained one. */
  readonly isSingleNode: boolean
  readonly skipped: readonly Absence[]
  /** The skipped agents that may be nodes, and are not Ready. */
  readonly skippedDown: readonly Absence[]
  machineOf(host: string): Machine | undefined
  /** Returns the node that the join of a reinstalled host replaces. */
  formerNode(change: Change): ClusterNode | undefined
  specOf(host: string): NodeSpec | undefined
  /** Returns the node that has the name of the host's node. For an empty host, that is the node that it would replace. */
  nodeOf(host: string): ClusterNode | undefined
  nodeName(change: Change): string
  isRunning(host: string): boolean
  /** Returns the zone of the inventory, else the label of the node, else ''. */
  zoneOf(host: string): string
}

export function clusterOf(spec: Spec, state: State): Cluster {
  const specs = new Map(spec.nodes.map((node) => [node.host, node]))
  const byName = new Map(state.nodes.map((node) => [node.name, node]))
  const byHost = new Map(state.nodes.map((node) => [node.host, node]))
  const nodeOf = (host: string) => (state.hosts[host] ? byName.get(state.hosts[host].node) : byHost.get(host))
  const { all, unhealthy } = membersOf(state.nodes)
  const skipped = (state.absent ?? []).filter((agent) => agent.skipped !== null)
  const idle = skipped.filter(({ host }) => !nodeOf(host)?.ready)
  const assessment = assess(spec, state)
  const machines = new Map(assessment.machines.map((machine) => [machine.host, machine]))
  return {
    spec,
    state,
    assessment,
    machineOf: (host) => machines.get(host),
    formerNode: ({ host, action }) =>
      action === 'join' && machines.get(host)?.condition === 'reinstalled'
        ? machines.get(host)!.node!
        : undefined,
    skipped,
    skippedDown: idle.filter(({ mayBeNode }) => mayBeNode),
    // A node stays Ready for a while after its service has stopped.
    lostMembers: all.filter(
      (member) => !(state.hosts[member.host ?? '']?.running ?? !unhealthy.includes(member)),
    ),
    memberCount: Math.max(spec.nodes.filter(({ etcd }) => etcd).length, all.length),
    isSingleNode: spec.nodes.filter(({ spare }) => !spare).length - idle.length < 2,
    specOf: (host) => specs.get(host),
    nodeOf,
    nodeName: ({ host, node }) => node ?? state.hosts[host]?.node ?? byHost.get(host)?.name ?? host,
    isRunning: (host) => state.hosts[host]?.running ?? nodeOf(host)?.ready ?? false,
    zoneOf: (host) => specs.get(host)?.zone ?? nodeOf(host)?.labels?.[spec.zoneLabel] ?? '',
  }
}
