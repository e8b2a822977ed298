import { amount, commandText, optionText, type Problem, refusal } from 'tsplay/kit'
import { poolsOf, unknownPool } from '../inventory/pool-sizes.js'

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

export { poolsOf }

/** Validates the request, and returns the candidate hosts or an error message. */
export function choosePool(request: PoolRequest): { candidates: readonly string[] } | { problem: Problem } {
  const { groups, serverGroup, servers, agents, pool, replicas } = request
  const pools = poolsOf(request)
  const names = pools.join(', ') || 'none'
  if (pool === serverGroup)
    return {
      problem: refusal(
        `servers are not a pool (pools are groups of agents: ${names})`,
        `To remove a server, run ${commandText('remove-node', { node: 'NAME' })}`,
        { text: 'To add one, put it into the inventory, and join it', command: 'scale' },
      ),
    }
  if (pool !== null && !pools.includes(pool)) return { problem: unknownPool('pool', pool, pools) }
  if (pool === null && replicas !== null)
    return {
      problem: refusal(
        `${optionText('replicas', replicas)} needs a pool`,
        pools.length === 1
          ? { text: 'Name it', repeat: true, options: { pool: names } }
          : `Add ${optionText('pool', 'NAME')} with one of ${names}`,
      ),
    }
  const candidates = pool === null ? [...new Set([...servers, ...agents])] : groups[pool]!
  if (replicas !== null && (replicas < 0 || replicas > candidates.length))
    return {
      problem: refusal(
        `${optionText('replicas', replicas)} is not possible: ${pool} has ${amount(candidates.length, 'host')} in the inventory`,
        `Use a number from 0 to ${candidates.length}`,
      ),
    }
  return { candidates }
}
