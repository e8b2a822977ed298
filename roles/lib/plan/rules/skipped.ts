import type { Reason } from 'tsplay/kit'
import { isOlder, oldestFirst } from '../../cluster/releases.js'
import { changesOf, type Request } from '../../state/request.js'
import { type Lack, skippedLabel } from '../../state/skip/mark.js'
import { needsAgent } from '../../state/skip/ways.js'
import type { Cluster } from '../cluster.js'
import { nodeList } from '../text.js'
import type { Batch } from '../turns.js'
import { lockoutsOf } from './lockouts.js'

export interface Skipped {
  readonly host: string
  readonly name: string
  readonly warning: string
  /** The new value of its label, or null if that stays. */
  readonly lacks: Lack | null
}

const joiningNodes = (cluster: Cluster, request: Request): string[] =>
  changesOf(request)
    .filter(({ action, host }) => action === 'join' && !cluster.nodeOf(host))
    .map(cluster.nodeName)

export function skippedOf(cluster: Cluster, request: Request): Skipped[] {
  const changesAll = request.converges || changesOf(request).some(({ action }) => action === 'leave')
  const lack = joiningNodes(cluster, request).length > 0 ? 'nodes' : changesAll ? 'settings' : null
  return cluster.skipped.map(({ host, name, skipped }) => {
    const node = cluster.nodeOf(host)
    const isMarked = [lack, 'nodes'].includes(node?.labels?.[skippedLabel] ?? '')
    return { host, name, warning: skipped!, lacks: node && !isMarked ? lack : null }
  })
}

/** Refuses to change a skipped node, to give its name to another host, and to lock it out. */
export function skippedProblems(cluster: Cluster, request: Request): Reason[] {
  const changes = changesOf(request).filter(({ action }) => action !== 'none')
  const touched = cluster.skipped.flatMap(({ host, name }) => {
    const node = cluster.nodeOf(host)?.name
    const change = changes.find((each) => each.host === host || cluster.nodeName(each) === node)
    if (!change) return []
    const step =
      change.host === host ? `the step '${change.action}' needs it` : `${change.host} would take its name`
    return needsAgent(`${name} does not respond, and ${step}`, name)
  })
  return [
    ...touched,
    ...lockoutsOf(cluster, request).flatMap(({ agent, problem }) => (agent.skipped ? problem : [])),
  ]
}

/** Names what the skipped nodes miss of these changes, and the lockout of an agent that the run does not need. */
export function skippedWarnings(cluster: Cluster, request: Request): string[] {
  const upgrades = changesOf(request).flatMap(({ release }) => release?.to ?? [])
  const [target] = oldestFirst(upgrades)
  const members = cluster.skipped.filter(({ mayBeNode }) => mayBeNode)
  const joining = joiningNodes(cluster, request)
  const names = nodeList(members.map(({ name }) => name))
  return [
    ...members.flatMap(({ host, name }) => {
      const version = cluster.nodeOf(host)?.version
      return version && target && isOlder(version, target)
        ? `${name} stays at ${version}, and misses ${target}`
        : []
    }),
    ...(members.length > 0 && joining.length > 0
      ? [`a firewall on ${names} blocks ${nodeList(joining)}, until a run has caught it up`]
      : []),
    ...lockoutsOf(cluster, request).flatMap(({ agent, problem }) => (agent.skipped ? [] : problem.cause)),
  ]
}

/** Names the steps that take the last working agents down, while a skipped one is not Ready. */
export function agentOutages(cluster: Cluster, request: Request, batches: readonly Batch[]): string[] {
  const { spec, state, skippedDown, specOf, isRunning } = cluster
  if (skippedDown.length === 0) return []
  // In check mode, a removal is planned as if the joins before it had happened.
  const willRun = (host: string): boolean =>
    isRunning(host) || (request.beforeJoins === true && state.hosts[host]?.role === null)
  const working = new Set(
    spec.nodes.flatMap(({ host, server, spare }) => (!server && !spare && willRun(host) ? host : [])),
  )
  return batches.flatMap(({ turns }) => {
    const agents = turns.filter(({ host }) => specOf(host)?.server === false)
    const down = agents.filter(
      ({ host, action, stops }) => working.has(host) && (stops !== null || action === 'leave'),
    )
    const isLast = down.length > 0 && down.length === working.size
    for (const { host, action } of agents)
      if (action === 'leave') working.delete(host)
      else if (action === 'join' || action === 'start') working.add(host)
    const absent = nodeList(skippedDown.map(({ name }) => name))
    return isLast
      ? `no agent works without ${nodeList(down.map(({ node }) => node))}, because of the skipped ${absent}`
      : []
  })
}
