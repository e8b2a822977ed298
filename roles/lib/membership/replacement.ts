import { hostList, optionText, type Reason } from 'tsplay/kit'
import type { ClusterNode } from '../cluster/cluster-view.js'
import { choosePool, type PoolRequest } from './pool.js'
import { type PoolSizes, sizesProblem } from './pool-sizes.js'
import { planScale, type ScalePlan } from './scale.js'

type Node = Pick<ClusterNode, 'name' | 'host' | 'ready' | 'cordoned'>

export interface ReplacementRequest extends PoolRequest {
  readonly sizes: PoolSizes
  /** The hosts and groups to replace. */
  readonly old: readonly string[]
}

/** A pool split into old and other hosts, based only on the inventory. */
export interface DividedPool {
  readonly size: number
  readonly old: readonly string[]
  readonly others: readonly string[]
}

export interface Replacement {
  readonly old: readonly string[]
  /** The hosts that make up the pool after the replacement. */
  readonly successors: readonly string[]
}

/** Splits a pool into old and other hosts. The size is never read from the cluster: an interrupted run leaves extra nodes. */
export function dividePool(request: ReplacementRequest): DividedPool | { problem: Reason } {
  const { groups, pool, sizes } = request
  const oldHosts = `${optionText('old', 'GROUP')} or ${optionText('old', 'HOST,HOST')}`
  if (pool === null)
    return { problem: `name the pool and its old hosts: add ${optionText('pool', 'GROUP')}, and ${oldHosts}` }
  if (request.old.length === 0) return { problem: `name the old hosts of the pool: add ${oldHosts}` }
  const chosen = choosePool(request)
  if ('problem' in chosen) return chosen
  const size = request.replicas ?? sizes.find(([name]) => name === pool)?.[1]
  if (size === undefined)
    return {
      problem: `the size of ${pool} is not known: set cluster_pool_sizes, or add ${optionText('replicas', 'NUMBER')}`,
    }
  const conflict = sizesProblem(sizes, { ...request, replicas: size })
  if (conflict !== undefined) return { problem: conflict }

  const inPool = new Set(chosen.candidates)
  const hostsOf = (name: string) =>
    (Object.hasOwn(groups, name) ? groups[name]! : [name]).filter((host) => inPool.has(host))
  const unknown = request.old.filter((name) => hostsOf(name).length === 0)
  if (unknown.length > 0)
    return {
      problem: `old: ${unknown.join(', ')} names no host of ${pool}. Old hosts must stay in the inventory until they are replaced`,
    }
  const old = new Set(request.old.flatMap(hostsOf))
  const others = chosen.candidates.filter((host) => !old.has(host))
  if (others.length < size)
    return {
      problem: `${pool} has the size ${size}, but only ${others.length} hosts that are not old: add ${size - others.length} to the group`,
    }
  return { size, old: [...old], others }
}

const byHost = (nodes: readonly Node[]) => new Map(nodes.map((node) => [node.host, node]))

/** Selects the successors. Existing nodes have priority, healthy ones first, then other hosts in inventory order. */
export function chooseSuccessors({ size, others }: DividedPool, nodes: readonly Node[]): string[] {
  const nodeOf = byHost(nodes)
  const rank = (host: string) => {
    const node = nodeOf.get(host)
    return node === undefined ? 3 : !node.ready ? 2 : node.cordoned ? 1 : 0
  }
  return others.toSorted((a, b) => rank(a) - rank(b)).slice(0, size)
}

/**
 * Returns an error message if the successors cannot take over the pods of the old nodes.
 * @param active the hosts of the run that have not failed
 * @param joined whether all successors should be nodes by now
 * @param skipped the hosts that the run leaves out, because they do not answer
 */
export function successorsProblem(
  { old, successors }: Replacement,
  nodes: readonly Node[],
  active: readonly string[],
  joined: boolean,
  skipped: readonly string[] = [],
): string | undefined {
  const [nodeOf, inRun] = [byHost(nodes), new Set(active)]
  const leaving = old.filter((host) => nodeOf.has(host))
  const cordoned = successors.filter((host) => nodeOf.get(host)?.cordoned)
  if (cordoned.length > 0 && leaving.length > 0)
    return `cordoned nodes cannot take pods: ${hostList(cordoned)}. Uncordon them, or add them to ${optionText('old', 'HOSTS')}`
  if (joined) {
    const failed = successors.filter((host) => !nodeOf.has(host) || !inRun.has(host))
    return failed.length > 0
      ? `these hosts have not joined, or have failed: ${hostList(failed)}. Correct the cause or add them to ${optionText('old', 'HOSTS')}, and repeat the command`
      : undefined
  }
  const silent = successors.filter((host) => skipped.includes(host))
  if (silent.length > 0)
    return `unreachable hosts cannot take pods: ${silent.join(', ')}. Start them, or add them to old`
  const excluded = [...successors, ...leaving].filter((host) => !inRun.has(host))
  return excluded.length > 0 ? `--limit excludes ${hostList(excluded)}: add the pool to the limit` : undefined
}

/** Plans the first half of a replacement: the successors join, and no node is removed. */
export function planJoins({ old, successors }: Replacement, nodes: readonly Node[]): ScalePlan {
  const [nodeOf, isOld] = [byHost(nodes), new Set(old)]
  const plan = planScale({ nodes, candidates: successors })
  return {
    ...plan,
    // Skip old nodes that are not Ready, because their hosts may no longer exist.
    stay: plan.stay.filter((host) => !isOld.has(host) || nodeOf.get(host)!.ready),
    idle: old.filter((host) => !nodeOf.has(host)),
  }
}
