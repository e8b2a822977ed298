import { commandText, optionText, type Reason, withCode, withDefaultCode } from 'tsplay/kit'
import type { ClusterView, InventoryHost } from '../cluster/cluster-view.js'
import type { Release } from '../cluster/releases.js'
import type { Hosts } from '../cluster/types.js'
import type { PoolSizes } from '../inventory/pool-sizes.js'
import { doubtfulFirst, doubtfulHosts, doubtText } from '../state/skip/doubt.js'
import { lossCounter } from '../volumes/loss.js'
import { type Departed, type Departures, planDepartures } from './departures.js'
import { joinProblem, silentServers } from './joining.js'
import { choosePool, type PoolRequest } from './pool.js'
import { beyondSize, type Losses, sizesProblem, spareWithoutApi } from './pool-sizes.js'
import { chooseSuccessors, dividePool, planJoins, successorsProblem } from './replacement.js'
import { hostsToReset, resetRounds } from './reset.js'
import { identityProblem, orderRemovals, planScale, type ScalePlan } from './scale.js'
import {
  heldBackWarnings,
  inJoinOrder,
  nextSpares,
  type Presence,
  recordedSpares,
  type SpareRecord,
} from './spares.js'

/**
 * Which nodes a command removes: those that are `named`, the `old` ones of a pool, the `surplus` of a pool, or those that
 * have `departed` from the inventory, together with the surplus of the declared sizes.
 */
export const removals = ['none', 'named', 'old', 'surplus', 'departed'] as const

/**
 * The parts of a reset of `named` nodes: it may `check` that they can return, it does `wipe` them, and they may `join` again.
 * After a `restore`, the named hosts are empty too, and join unless they are spares.
 */
export const resetStages = ['check', 'wipe', 'join', 'restore'] as const

/** The command line and the inventory. */
export interface MembershipRequest extends PoolRequest {
  readonly removes: (typeof removals)[number]
  readonly reset?: (typeof resetStages)[number] | null
  /** Whether the hosts of a reset join again. */
  readonly rejoins?: boolean
  readonly names: readonly string[]
  readonly old: readonly string[]
  /** Whether nodes that are not in the inventory leave. */
  readonly prune: boolean
  /** The hosts that may join or leave, or null for all. */
  readonly limit: Hosts | null
  readonly sizes: PoolSizes
  /** `cluster_context` */
  readonly cluster: string
  readonly release: Release | null
  readonly externalDatabase: boolean
}

/** What the run has found. */
export interface Found extends ClusterView {
  readonly hosts: readonly InventoryHost[]
  readonly errors: Readonly<Record<string, string>>
  readonly volumes: Parameters<typeof lossCounter>[0]
  /** If no server answers: whether each reachable host has an installation. */
  readonly installed: Readonly<Record<string, boolean>>
  readonly spares: SpareRecord
  readonly untouched: Presence['untouched']
  /** The record of an unfinished removal. */
  readonly leaving: string
  /** The hosts of the run that have not failed. */
  readonly active: Hosts
  /** Whether the joins are over. */
  readonly joined: boolean
}

export interface Membership extends ScalePlan {
  /** The nodes that leave before the joins, by names as `findLeaving` takes them. */
  readonly first: readonly string[]
  /** The hosts of the inventory that leave after the joins, so that their pods can move to the new nodes. */
  readonly last: Hosts
  /** The working nodes without a host that `scale` removes after the joins. */
  readonly pruned: readonly string[]
  /** The nodes that have left the inventory. Those that work leave after the joins, too. */
  readonly departed: readonly Departed[]
  /** The nodes without a host that the firewalls must still admit. */
  readonly peers: Departures['unlisted']
  /** The nodes that must be Ready while others leave. */
  readonly successors: readonly string[]
  /** Says which nodes stay, although the inventory does not want them. */
  readonly kept: readonly string[]
  /** The agents that are no nodes, and do not join. */
  readonly spare: Hosts
  /** The next content of the record of spare hosts, or null if it stays. */
  readonly record: Hosts | null
  /** The part of that record with the spares of the pools that have a declared size. */
  readonly reserve: Hosts
  /** The hosts of a reset, in the groups that leave and join together. */
  readonly rounds: readonly Hosts[]
}

export interface Choice {
  readonly members: Partial<Membership>
  readonly says?: readonly string[]
  readonly warnings?: readonly Reason[]
}

/** A problem without a code is one of the pool. */
export interface Refused {
  readonly problem: Reason | readonly Reason[]
}

export const emptyMembership: Membership = {
  ...{ join: [], leave: [], stay: [], idle: [], unlisted: [] },
  ...{ first: [], last: [], pruned: [], departed: [], peers: [], successors: [], kept: [] },
  ...{ spare: [], record: null, reserve: [], rounds: [] },
}

/** Finds what is wrong with a request before any host is contacted. */
export function requestProblem(request: MembershipRequest): Refused | undefined {
  const { removes, sizes } = request
  if (removes === 'named') return undefined
  const chosen = removes === 'old' ? dividePool(request) : choosePool(request)
  if ('problem' in chosen) return chosen
  const problem = sizesProblem(sizes, request)
  if (problem === undefined) return undefined
  return { problem: removes === 'none' ? withCode('wrong-setting', problem) : problem }
}

/** Decides who joins and who leaves, for every command. The request must have passed `requestProblem`. */
export function chooseMembers(request: MembershipRequest, found: Found): Choice | Refused {
  const { removes, sizes } = request
  const { nodes, hosts, answering, spares, untouched } = found
  const members = nodes.flatMap(({ host }) => host ?? [])
  const groups = doubtfulFirst(inJoinOrder(request, spares, members), nodes, hosts)
  const losses = lossCounter(found.volumes, nodes)
  const unwanted =
    answering.length > 0
      ? beyondSize(sizes, groups, members, losses)
      : spareWithoutApi(sizes, groups, found.installed)
  const installed = [
    ...members,
    ...hosts.flatMap(({ name, identity }) =>
      identity?.joined && identity.halfway !== 'removal' ? name : [],
    ),
  ]
  const recorded = recordedSpares(spares, request, { installed, untouched })
  const spare = [...unwanted.filter((host) => !members.includes(host)), ...recorded]
  if (removes === 'none') return withoutRemovals(unwanted, members, spare, heldBackWarnings(spares, recorded))
  if (removes === 'departed') return withoutDeparted(request, found, unwanted)
  if (removes === 'named')
    return withReserve(withRecord(named(request, found, spare), spares, recorded), request, spares, recorded)
  if (answering.length === 0) return { problem: silentServers(request.servers, found.errors) }
  if (removes === 'old') return withRecord(replaced(request, found), spares, recorded)
  return scaled({ ...request, groups }, found, { unwanted, spares: recorded, losses })
}

/** Adds the record that lists these hosts, except those that join. */
function withRecord(choice: Choice | Refused, record: SpareRecord, hosts: Hosts): Choice | Refused {
  if ('problem' in choice) return choice
  const spare = hosts.filter((host) => !choice.members.join?.includes(host))
  return { ...choice, members: { spare, ...choice.members, record: nextSpares(record, spare) } }
}

/** Records the spares of the pools with a declared size before a rejoin, because its empty hosts will look like them. */
function withReserve(
  choice: Choice | Refused,
  { rejoins, reset }: MembershipRequest,
  record: SpareRecord,
  recorded: Hosts,
): Choice | Refused {
  if ('problem' in choice || 'unknown' in record || !rejoins || reset !== 'wipe') return choice
  const reserve = choice.members.spare!.filter((host) => !recorded.includes(host))
  if (String(reserve) === String(record.reserve ?? [])) return choice
  return { ...choice, members: { ...choice.members, record: recorded.toSorted(), reserve } }
}

function withoutRemovals(unwanted: Hosts, members: Hosts, spare: Hosts, warnings: readonly Reason[]): Choice {
  const kept = unwanted
    .filter((host) => members.includes(host))
    .map(
      (host) =>
        `${host}: its pool has more nodes than cluster_pool_sizes declares; ${commandText('scale')} removes the surplus`,
    )
  return { members: { spare, kept }, says: kept, warnings }
}

/** The named nodes leave. In a reset, those that are no spares may join again. */
function named(request: MembershipRequest, found: Found, spare: Hosts): Choice | Refused {
  const { reset, names, servers } = request
  if (!reset) return { members: { first: names, spare } }
  if (reset === 'join') return withJoins(planScale({ nodes: found.nodes, candidates: names }), request, found)
  if (reset === 'restore') {
    // A restored Node is Ready for a while, although its host is empty.
    const candidates = names.filter((host) => !spare.includes(host))
    return withJoins(planScale({ nodes: found.nodes, candidates, halfway: candidates }), request, found)
  }
  const chosen = hostsToReset(request, found.nodes, found.hosts, spare)
  if ('problem' in chosen) return chosen
  const members = { first: chosen.hosts.map((host) => `host/${host}`), spare }
  if (reset === 'wipe') return { members }
  const nodes = found.nodes.filter(({ host }) => !chosen.hosts.includes(host!))
  const plan = planScale({ nodes, candidates: chosen.hosts.filter((host) => !spare.includes(host)) })
  const rounds = resetRounds(chosen.hosts, servers, found.nodes)
  return withJoins({ ...plan, ...members, rounds }, request, { ...found, nodes })
}

/** Nodes that are down leave first, because they would block etcd and the rule for versions. */
function withoutDeparted(request: MembershipRequest, found: Found, surplus: Hosts): Choice | Refused {
  const { departed, problems, ...plan } = planDepartures({ ...request, ...found, surplus })
  if (problems.length > 0) return { problem: withDefaultCode('unidentified-host', problems) }
  const isDown = found.answering.length === 0 && found.hosts.some(({ identity }) => identity?.joined)
  const unknown =
    'no API server is reachable, so no node is removed: repeat the command once the cluster runs'
  const first = departed.filter(({ ready, deleted }) => !ready && !deleted).map(({ name }) => `node/${name}`)
  return {
    members: {
      first,
      last: plan.surplus,
      departed,
      peers: plan.unlisted,
      kept: isDown ? [unknown] : plan.warnings,
    },
  }
}

interface Surplus {
  /** The hosts beyond the declared sizes. */
  readonly unwanted: Hosts
  /** The hosts that the record keeps out. */
  readonly spares: Hosts
  readonly losses: Losses
}

/** `--replicas` chooses the spares of its pool again, unless the pool has a declared size. Other spares stay. */
function scaled(request: MembershipRequest, found: Found, surplus: Surplus): Choice | Refused {
  const { groups, pool, replicas, sizes } = request
  const record = found.spares
  const isResized = replicas !== null && !sizes.some(([name]) => name === pool)
  if (isResized && 'unknown' in record) return { problem: record.unknown }
  const spares = isResized ? surplus.spares.filter((host) => !groups[pool!]!.includes(host)) : surplus.spares
  const choice = resized(request, found, { ...surplus, spares })
  if ('problem' in choice) return choice
  const { leave = [], last = [], idle = [] } = choice.members
  const warnings = [...(choice.warnings ?? []), ...heldBackWarnings(record, spares)]
  return withRecord(
    { ...choice, warnings },
    record,
    isResized ? [...spares, ...leave, ...last, ...idle] : spares,
  )
}

/** Existing nodes stay, and the last hosts without volumes leave first: see `surplusHosts`. */
function resized(
  request: MembershipRequest,
  found: Found,
  { unwanted, spares, losses }: Surplus,
): Choice | Refused {
  const { groups, pool, servers, agents, limit, replicas } = request
  const plan = planScale({
    nodes: found.nodes,
    // The record only prevents joins. Its hosts are not idle, which would wipe their leftovers.
    candidates: (pool === null ? [...servers, ...agents] : groups[pool]!).filter(
      (host) => !spares.includes(host),
    ),
    unread: found.hosts.filter(({ identity }) => identity === null).map(({ name }) => name),
    halfway: found.hosts.flatMap(({ name, identity }) =>
      identity?.halfway === 'start' || identity?.halfway === 'removal' ? name : [],
    ),
    ...{ unwanted, losses, limit: limit ?? undefined, replicas: replicas ?? undefined },
  })
  return withJoins(
    { ...plan, ...orderRemovals(plan, found.nodes, found.hosts, request.prune) },
    request,
    found,
  )
}

function replaced(request: MembershipRequest, found: Found): Choice | Refused {
  const pool = dividePool(request)
  if ('problem' in pool) return pool
  const { nodes, active, joined } = found
  const replacement = { old: pool.old, successors: chooseSuccessors(pool, nodes) }
  const problem = successorsProblem(replacement, nodes, active, joined, request.groups.tsplay_skipped)
  if (problem !== undefined) return { problem }
  const names = new Map(nodes.map((node) => [node.host, node.name]))
  const last = pool.old.filter((host) => names.has(host))
  const successors = replacement.successors.flatMap((host) => names.get(host) ?? [])
  const members = { ...planJoins(replacement, nodes), last, successors }
  const says = [
    `to leave: ${last.join(', ') || 'none'}`,
    `${request.pool} afterwards: ${replacement.successors.join(', ') || 'no nodes'}`,
  ]
  return joined ? { members, says } : withJoins(members, request, found, says)
}

/** Checks and describes the joins of `scale`, `replace` and `reset`. */
function withJoins(
  plan: ScalePlan & Partial<Membership>,
  request: MembershipRequest,
  { nodes, hosts }: Found,
  says: readonly string[] = [],
): Choice | Refused {
  const { prune } = request
  const { unlisted } = plan
  const leave = request.removes === 'surplus' ? [...plan.leave, ...(plan.last ?? [])] : plan.leave
  const problem =
    identityProblem(plan, nodes, hosts, prune) ?? joinProblem({ ...request, nodes, join: plan.join })
  if (problem !== undefined) return { problem }
  const doubtful = doubtfulHosts(nodes, hosts)
  const join = plan.join.filter((host) => !doubtful.includes(host))
  const strays = `not in the inventory: ${unlisted.join(', ')}`
  const warning =
    doubtful.length > 0
      ? doubtText(unlisted, doubtful)
      : `${strays}; to remove them, add ${optionText('prune')}`
  return {
    members: plan,
    says: [
      ...says,
      ...(join.length > 0 && !request.reset ? [`to join: ${join.join(', ')}`] : []),
      ...(leave.length > 0 ? [`to leave, in this order: ${leave.join(', ')}`] : []),
      ...(prune && unlisted.length > 0 ? [`${strays}; will be removed`] : []),
    ],
    warnings: !prune && unlisted.length > 0 && !request.reset ? [warning] : [],
  }
}
