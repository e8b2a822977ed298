import { type PoolRequest, poolsOf } from './pool.js'

/** `cluster_pool_sizes`, as pairs of a group and its number of nodes. */
export type PoolSizes = readonly (readonly [string, number])[]

type Groups = PoolRequest['groups']

/** Returns an error message if the declared sizes are invalid or contradict `replicas`. */
export function sizesProblem(
  sizes: PoolSizes,
  request: Omit<PoolRequest, 'servers' | 'serverGroup'>,
): string | undefined {
  const { groups, pool, replicas } = request
  const pools = poolsOf(request)
  const overlap = (a: string, b: string) => groups[a]!.some((host) => groups[b]?.includes(host))
  for (const [at, [name, size]] of sizes.entries()) {
    const count = groups[name]?.length
    if (count === undefined || (count > 0 && !pools.includes(name)))
      return `cluster_pool_sizes: no pool is called ${name}; pools are groups of agents: ${pools.join(', ') || 'none'}`
    if (size < 0 || size > count)
      return `cluster_pool_sizes: ${name} cannot have ${size} nodes. Use a number from 0 to ${count}, or add hosts to the group`
    const other = sizes.slice(at + 1).find(([each]) => overlap(name, each))
    if (other)
      return `cluster_pool_sizes: ${name}=${size} and ${other.join('=')} apply to the same hosts: remove one of them`
    if (pool !== null && replicas !== null && overlap(name, pool) && (pool !== name || replicas !== size))
      return `replicas=${replicas} contradicts the inventory, where ${name} has the size ${size}: change cluster_pool_sizes, and run scale.yaml without replicas`
  }
  return undefined
}

/** Counts the volumes that are lost if these hosts leave. */
export type Losses = (hosts: readonly string[]) => number

/**
 * Returns the hosts of a pool beyond its size. Existing nodes have priority, then those with volumes, then hosts in inventory order.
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
