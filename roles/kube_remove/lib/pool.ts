export interface PoolRequest {
  /** The groups of the inventory. */
  readonly groups: Readonly<Record<string, readonly string[]>>
  readonly serverGroup: string
  readonly servers: readonly string[]
  readonly agents: readonly string[]
  /** A group of agents, or null for the whole inventory. */
  readonly pool: string | null
  readonly replicas: number | null
}

/** Matches the built-in groups and the groups that playbooks create during a run, including their old k3s_ names. */
const reservedGroups = /^(all|ungrouped|(kube|k3s)_(join|leave|stay|idle|spare|removes))$/

/** Returns the groups that contain only agents. */
export const poolsOf = ({ groups, agents }: Pick<PoolRequest, 'groups' | 'agents'>): string[] =>
  Object.keys(groups).filter(
    (name) =>
      !reservedGroups.test(name) &&
      groups[name]!.length > 0 &&
      groups[name]!.every((host) => agents.includes(host)),
  )

/** Validates the request, and returns the candidate hosts or an error message. */
export function choosePool(request: PoolRequest): { candidates: readonly string[] } | { problem: string } {
  const { groups, serverGroup, servers, agents, pool, replicas } = request
  const pools = poolsOf(request)
  const names = pools.join(', ') || 'none'
  if (pool === serverGroup)
    return {
      problem: `servers are not a pool (pools are groups of agents: ${names}). Add a server to the inventory and run scale.yaml, or run remove-node.yaml`,
    }
  if (pool !== null && !pools.includes(pool))
    return { problem: `no pool is called ${pool}; pools are groups of agents: ${names}` }
  if (pool === null && replicas !== null)
    return { problem: `replicas=${replicas} needs a pool: add -e pool=NAME with one of ${names}` }
  const candidates = pool === null ? [...new Set([...servers, ...agents])] : groups[pool]!
  if (replicas !== null && (replicas < 0 || replicas > candidates.length))
    return {
      problem: `replicas=${replicas} is not possible: ${pool} has ${candidates.length} hosts in the inventory. Use a number from 0 to ${candidates.length}`,
    }
  return { candidates }
}
