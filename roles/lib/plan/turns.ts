import type { ClusterNode } from '../cluster/cluster-view.js'
import { cordonLabel } from '../cluster/marks.js'
import { minorOf } from '../cluster/releases.js'
import type { Text } from '../cluster/types.js'
import { isEmptied } from '../state/assessment.js'
import type { PhaseName } from '../state/phase-names.js'
import { type Change, changesOf, type Request } from '../state/request.js'
import type { NodeSpec } from '../state/spec.js'
import { agentLimit, batchesOf, memberBatches } from './batches.js'
import type { Cluster } from './cluster.js'

/** A change with its precautions. The role kube_rolling executes it. */
export interface Turn {
  readonly host: string
  readonly node: string
  readonly action: Change['action']
  /** What stops, or null if the node causes no downtime. */
  readonly stops: 'service' | 'pods' | null
  /** `cluster_node_action` of the hooks, or null if they do not run. */
  readonly hook: 'restart' | 'upgrade' | 'reboot' | null
  /** Whether to wait first until the other etcd members are healthy. */
  readonly quorum: boolean
  /** The reason for the label of the cordon, or null if the node is not cordoned. */
  readonly cordon: 'upgrade' | 'reboot' | null
  readonly drain: boolean
  /** Whether the node may be cordoned at the end, by this turn or by an interrupted one. */
  readonly uncordon: boolean
  /** The server that cordons and drains the node: if possible, another one. */
  readonly api_host: string
  /** The server that waits for the node, with arguments of k8s_wait. */
  readonly wait: { readonly host: string; readonly until: Readonly<Record<string, unknown>> } | null
  readonly change: Change
  /** The former nodes of reinstalled hosts, which leave before this join. */
  readonly replaces?: readonly ClusterNode[]
  /** Those of them that may run on another machine, and so must still be silent. */
  readonly silent?: readonly string[]
}

export interface Batch {
  readonly phase: PhaseName
  readonly turns: readonly Turn[]
  /** The turns that the plan shows instead. It shows a batch whole that was split for the pods on its nodes, because pods move. */
  readonly shown?: readonly Turn[]
}

/** Whether the pods of the node end: by a drain, or by a reboot. */
export const movesPods = ({ drain, cordon }: Turn): boolean => drain || cordon === 'reboot'

/** Splits a batch so that no part has two nodes of a StatefulSet. The drains of a removal move its pods one at a time. */
function splitForWorkloads({ state }: Cluster, batch: Batch): Batch[] {
  const { phase, turns } = batch
  if (turns.length < 2) return [batch]
  const ordered = new Map<string, string[]>()
  for (const { name, isOrdered, pods } of state.workloads ?? [])
    if (isOrdered) for (const { node } of pods) ordered.getOrInsert(node, []).push(name)
  const parts: { turns: Turn[]; held: Set<string> }[] = []
  for (const turn of turns) {
    const own = (movesPods(turn) && turn.action !== 'leave' && ordered.get(turn.node)) || []
    const part = parts.find(({ held }) => !own.some((name) => held.has(name))) ?? {
      turns: [],
      held: new Set(),
    }
    if (part.turns.length === 0) parts.push(part)
    part.turns.push(turn)
    for (const name of own) part.held.add(name)
  }
  return parts.length === 1
    ? [batch]
    : parts.map((part, at) => ({ phase, turns: part.turns, shown: at === 0 ? turns : [] }))
}

export const startsNode = ({ action }: Change): boolean =>
  ['create', 'join', 'restart', 'start', 'reboot', 'update', 'wait', 'restore'].includes(action)

const changesRelease = ({ release }: Change): boolean =>
  release !== undefined && release.from !== null && release.from !== release.to

/** Orders the changes of a request into batches of turns. */
export function schedule(cluster: Cluster, request: Request): Batch[] {
  const { spec, state } = cluster
  const limit = agentLimit(cluster, request)
  const running = spec.nodes.filter(({ host, api }) => api && cluster.isRunning(host))
  // The API servers that are up at this point of the plan.
  const up = new Set((state.answers.length > 0 ? state.answers : running).map(({ host }) => host))
  const batches = request.phases.flatMap(({ name, changes }): Batch[] => [
    ...batchesOf(
      cluster,
      changes.filter(({ member }) => !member),
      limit,
    ).map((batch) => {
      const turns = batch.map((change) => turnOf(cluster, change, [...up]))
      for (const change of batch) {
        if (change.action === 'leave') up.delete(change.host)
        if (startsNode(change) && cluster.specOf(change.host)?.api) up.add(change.host)
      }
      return { phase: name, turns }
    }),
    ...memberBatches(changes.filter(({ member }) => member)).map((batch) => ({
      phase: name,
      turns: batch.map(memberTurn),
    })),
  ])
  return withReplacements(cluster, request, batches).flatMap((batch) => splitForWorkloads(cluster, batch))
}

/** etcd admits no member while another is down, so all former members leave before the first of these joins. */
function withReplacements(cluster: Cluster, request: Request, batches: Batch[]): Batch[] {
  const { formerNode, specOf, state } = cluster
  const former = changesOf(request).flatMap((change) => formerNode(change) ?? [])
  if (former.length === 0) return batches
  const first = batches
    .flatMap(({ turns }) => turns)
    .find(({ host, action, change }) => action === 'join' && (specOf(host)?.etcd || formerNode(change)?.etcd))
  const complete = (turn: Turn): Turn => {
    const own = formerNode(turn.change)
    const replaces = former.filter((node) => (node.etcd ? turn === first : node === own))
    const silent = replaces.flatMap((node) => (isEmptied(state, node) ? [] : node.name))
    const note = [
      turn.change.note,
      `reinstalled: replaces its former ${own?.etcd ? 'node and etcd member' : 'node'}`,
    ]
    return {
      ...turn,
      ...(replaces.length > 0 && { replaces, silent }),
      ...(own && { change: { ...turn.change, note: note.filter(Boolean).join('; ') } }),
    }
  }
  return batches.map(({ phase, turns }) => ({ phase, turns: turns.map(complete) }))
}

const memberTurn = (change: Change): Turn => ({
  host: change.host,
  node: change.host,
  action: change.action,
  stops: change.stops ?? null,
  hook: null,
  quorum: false,
  cordon: null,
  drain: false,
  uncordon: false,
  api_host: change.host,
  wait: null,
  change,
})

function turnOf(cluster: Cluster, change: Change, up: readonly string[]): Turn {
  const { host, action } = change
  const wanted = cluster.specOf(host)
  const isRunning = cluster.isRunning(host)
  const isReboot = action === 'reboot' || action === 'update' || change.resumes === 'reboot'
  const stops = isRunning || isReboot ? (change.stops ?? null) : null
  const drain =
    action === 'leave'
      ? change.drain === true
      : isRunning && stops !== null && drains(cluster, change, wanted!)
  const mayVote = isRunning || cluster.state.answers.some((answer) => answer.host === host)
  const cordons = drain || (stops === 'pods' && isReboot && wanted!.kubelet)
  const isNew = action === 'create' || action === 'join'
  const anyApi = up[0] ?? cluster.spec.nodes.find(({ api }) => api)?.host ?? host
  return {
    host,
    node: cluster.nodeName(change),
    action,
    stops,
    hook:
      isNew || !startsNode(change)
        ? null
        : isReboot
          ? 'reboot'
          : changesRelease(change)
            ? 'upgrade'
            : 'restart',
    quorum:
      stops !== null && mayVote && wanted!.etcd && cluster.memberCount > 1 && change.exempt === undefined,
    cordon: cordons ? (isReboot ? 'reboot' : 'upgrade') : null,
    drain,
    uncordon: cordons || (!change.keepsKubelet && cluster.nodeOf(host)?.labels?.[cordonLabel] !== undefined),
    api_host: up.find((other) => other !== host) ?? (wanted?.api ? host : anyApi),
    wait: startsNode(change)
      ? waitOf(cluster, change, wanted!, up[0] ?? (wanted!.server ? null : anyApi))
      : null,
    change,
  }
}

function drains(
  { state, nodeOf, isSingleNode }: Cluster,
  change: Change,
  { host, kubelet, drain }: NodeSpec,
): boolean {
  const isRegistered = state.answers.length === 0 || nodeOf(host) !== undefined
  if (!kubelet || !isRegistered || change.keepsKubelet) return false
  // The pods of the only node have nowhere to go. A reboot that is asked to drain still lets them end gracefully.
  if (change.drain !== undefined) return change.drain && !(isSingleNode && change.action === 'restart')
  if (isSingleNode || !changesRelease(change)) return false
  const { from, to } = change.release!
  return drain.policy === 'always' || (drain.policy === 'auto' && minorOf(from!) !== minorOf(to))
}

/** @param apiHost null if no API is up, as while the etcd-only servers of a new cluster start */
function waitOf(cluster: Cluster, change: Change, wanted: NodeSpec, apiHost: Text): Turn['wait'] {
  const node = cluster.nodeName(change)
  // A node that was not Ready before may need a later phase.
  if (change.keepsKubelet)
    return apiHost !== null && cluster.nodeOf(wanted.host)?.ready
      ? { host: apiHost, until: { node, ready: true } }
      : null
  const host = wanted.api ? wanted.host : apiHost
  if (host === null || !(wanted.api || wanted.kubelet)) return null
  const ofNode = {
    node,
    ready: true,
    without_network: change.withoutNetwork === true,
    // Only k3s reports this condition. The scripts of kubeadm wait for the member.
    ...(wanted.etcd && cluster.spec.distribution === 'k3s' && { voter: true }),
    ...(change.release && { version: change.release.to }),
  }
  return { host, until: { api: wanted.api, ...(wanted.kubelet && ofNode) } }
}
