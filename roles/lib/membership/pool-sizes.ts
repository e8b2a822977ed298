import { optionText, type Problem, wrongSetting } from 'tsplay/kit'
import { type PoolSizes, sharesHosts, sizeProblems, sizesLine } from '../inventory/pool-sizes.js'
import type { PoolRequest } from './pool.js'

export type { PoolSizes }

type Groups = PoolRequest['groups']

/** Returns an error message if the declared sizes are invalid or contradict `replicas`. */
export function sizesProblem(
  sizes: PoolSizes,
  request: Omit<PoolRequest, 'servers' | 'serverGroup'>,
): Problem | undefined {
  const { pool, replicas } = request
  const [invalid] = sizeProblems(sizes, request)
  if (invalid || pool === null || replicas === null) return invalid
  const [name, size] =
    sizes.find(
      ([each, count]) => sharesHosts(request, each, pool) && (each !== pool || count !== replicas),
    ) ?? []
  if (name === undefined) return undefined
  const others = sizes.filter(([each]) => !sharesHosts(request, each, pool))
  return wrongSetting(
    { setting: 'cluster_pool_sizes', path: [name] },
    `${optionText('replicas', replicas)} contradicts the inventory, where ${name} has the size ${size}`,
    { text: 'Change the size there', lines: [sizesLine([...others, [pool, replicas]])] },
  )
}

/** Counts the volumes that are lost if these hosts leave. */
export type Losses = (hosts: readonly string[]) => number

/**
 * Returns the hosts of a pool beyond its size. Existing nodes stay first, then those with volumes, then hosts in inventory order.
 * @param nodes the hosts that are nodes
 * @param earlier the hosts beyond the size of other pools
 */
export function surplusHosts(
  pool: readonly string[],
  size: number,
  nodes: readonly string[],
  losses: Losses,
  earlier: readonly string[] = [],
): string[] {
  const staying = pool.filter((host) => nodes.includes(host))
  const others = pool.filter((host) => !nodes.includes(host)).slice(Math.max(0, size - staying.length))
  const leaving: string[] = []
  while (staying.length > size) {
    const before = losses([...earlier, ...leaving])
    // The index -1, if each host would lose a volume, selects the last one.
    const at = staying.findLastIndex((host) => losses([...earlier, ...leaving, host]) === before)
    leaving.unshift(...staying.splice(at, 1))
  }
  return [...leaving, ...others]
}

/** Returns the hosts that exceed the declared size of their pool. */
export function beyondSize(
  sizes: PoolSizes,
  groups: Groups,
  nodes: readonly string[],
  losses: Losses = () => 0,
): string[] {
  const surplus: string[] = []
  for (const [name, size] of sizes) surplus.push(...surplusHosts(groups[name]!, size, nodes, losses, surplus))
  return surplus
}

/**
 * Returns the spare hosts when no server responds. In an existing cluster, an unreachable host may be a node, so it has
 * priority over an empty host.
 * @param installed whether the distribution is configured, for each host that was reached
 */
export function spareWithoutApi(
  sizes: PoolSizes,
  groups: Groups,
  installed: Readonly<Record<string, boolean>>,
): string[] {
  const exists = Object.values(installed).includes(true)
  const rank = (host: string) => (installed[host] ? 0 : exists && installed[host] === undefined ? 1 : 2)
  return sizes
    .flatMap(([name, size]) => groups[name]!.toSorted((a, b) => rank(a) - rank(b)).slice(size))
    .filter((host) => !installed[host])
}
