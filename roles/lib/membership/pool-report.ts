import type { ClusterNode } from '../cluster/cluster-view.js'
import { type PoolRequest, poolsOf } from './pool.js'

export interface PoolReport extends Pick<PoolRequest, 'groups' | 'serverGroup' | 'agents' | 'pool'> {
  readonly agentGroup: string
  readonly nodes: readonly Pick<ClusterNode, 'name' | 'host' | 'ready' | 'cordoned'>[]
}

/** Returns one status line for the servers and one per pool, or only the line of the requested pool. */
export function reportPools(report: PoolReport): string[] {
  const { groups, serverGroup, agentGroup, pool, nodes } = report
  const pools = poolsOf(report).filter((name) => name !== agentGroup)
  const shown = pool !== null ? [pool] : [serverGroup, ...(pools.length > 0 ? pools : [agentGroup])]
  return shown.map((name) => {
    const members = nodes.filter(({ host }) => host !== null && groups[name]?.includes(host))
    const ready = members.filter((node) => node.ready).length
    const list = members.map(
      (node) => node.name + (node.ready ? '' : ' (not Ready)') + (node.cordoned ? ' (cordoned)' : ''),
    )
    return `${name}: ${ready} of ${members.length} nodes Ready${list.length > 0 ? `: ${list.join(', ')}` : ''}`
  })
}
