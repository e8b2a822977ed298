import { type Reason, wrongSetting } from 'tsplay/kit'
import { agentsAtOnce, batchSizes, isAgentLimit } from '../cluster/batches.js'
import type { Change, Request } from '../state/request.js'
import type { Cluster } from './cluster.js'

/** Returns how many running agents a batch may have. As with `serial`, `-e batch=0` sets no limit. */
export function agentLimit(
  { spec, state, skipped, skippedDown }: Cluster,
  { batch }: Pick<Request, 'batch'>,
): number {
  const agents = spec.nodes.filter(
    ({ host, server, spare }) => !server && !spare && state.hosts[host]?.role !== null,
  )
  const unjoined = skipped.filter(({ mayBeNode }) => !mayBeNode)
  const limit = agentsAtOnce(batch ?? spec.agentsAtOnce, agents.length - unjoined.length)
  if (limit <= 0) return (batch ?? null) === null ? limit : Number.POSITIVE_INFINITY
  // One agent may always restart, or a single skipped node would stop a small cluster.
  return Math.max(1, limit - skippedDown.length)
}

/** Refuses a limit that is no number and no percentage. */
export function limitProblems({ spec }: Cluster, { batch }: Pick<Request, 'batch'>): Reason[] {
  const [name, limit] =
    (batch ?? null) === null ? ['cluster_agents_at_once', spec.agentsAtOnce] : ['batch', batch]
  return isAgentLimit(limit)
    ? []
    : [wrongSetting(name, `${name} must be a number or a percentage, not '${limit}'`)]
}

/** Splits the changes of a phase into batches: servers one at a time, then agents. */
export function batchesOf(cluster: Cluster, changes: readonly Change[], limit: number): Change[][] {
  const isPaced = ({ exempt, action }: Change): boolean =>
    exempt === undefined && !['configure', 'leave', 'wipe'].includes(action)
  const [paced, together] = [changes.filter(isPaced), changes.filter((change) => !isPaced(change))]
  const isServer = ({ host }: Change): boolean => cluster.specOf(host)!.server
  const agents = paced.filter((change) => !isServer(change))
  const isRunning = ({ host, action }: Change): boolean => action !== 'join' && cluster.isRunning(host)
  return [
    ...(together.length > 0 ? [together] : []),
    ...serverOrder(cluster, paced.filter(isServer)).map((change) => [change]),
    // A copy of a role may change a node that the plan leaves alone, so such nodes are paced too.
    ...agentBatches(
      cluster,
      agents.filter((change) => isRunning(change) && change.action === 'none'),
      limit,
    ),
    // New capacity comes before the restarts.
    ...agentBatches(
      cluster,
      agents.filter((change) => !isRunning(change)),
      null,
    ),
    ...agentBatches(
      cluster,
      agents.filter((change) => isRunning(change) && change.action !== 'none'),
      limit,
    ),
  ]
}

/** The members of a separate etcd change one at a time. They start together, because each needs the quorum. */
export const memberBatches = (changes: readonly Change[]): (readonly Change[])[] =>
  changes.length > 0 && changes.every(({ action }) => action === 'start')
    ? [changes]
    : changes.map((change) => [change])

/** Whether etcd lacks a member, so that a join makes the restarts safer. Otherwise new servers join a cluster that has the new settings. */
function joinsFirst({ assessment, formerNode }: Cluster, changes: readonly Change[]): boolean {
  const count = assessment.members?.length ?? 0
  if (count === 0 || changes.some(({ precedesJoins }) => precedesJoins)) return false
  return count === 1 || count % 2 === 0 || changes.some(formerNode)
}

/** Stopped etcd members come first, because the others need them to restart or to join. */
function serverOrder(cluster: Cluster, changes: readonly Change[]): Change[] {
  const joinRank = joinsFirst(cluster, changes) ? 1 : 3
  const rank = ({ host, action }: Change): number => {
    if (action === 'join') return joinRank
    return action === 'create' || cluster.lostMembers.some((member) => member.host === host) ? 0 : 2
  }
  return changes.toSorted((a, b) => rank(a) - rank(b))
}

/** @param limit null for agents that are not running, which cause no downtime */
function agentBatches(cluster: Cluster, changes: readonly Change[], limit: number | null): Change[][] {
  const placed = changes.map((change) => ({
    change,
    zone: cluster.zoneOf(change.host),
    runs: limit !== null,
  }))
  if (limit !== null) placed.sort((a, b) => a.zone.localeCompare(b.zone))
  return batchSizes(placed, limit ?? 0).map((size) => placed.splice(0, size).map(({ change }) => change))
}
