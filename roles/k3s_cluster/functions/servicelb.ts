import { pure } from 'tsplay'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'

const prefix = 'svccontroller.k3s.cattle.io'

interface HostChoice {
  k3s_servicelb: boolean | null
  k3s_servicelb_pool: string | readonly string[] | null
}

interface Selection {
  /** Whether the inventory selects any host. ServiceLB then uses only labelled nodes. */
  readonly isSet: boolean
  /** The pools of the hosts that belong to several pools. */
  readonly sharedPools: readonly string[]
}

const poolsOf = ({ k3s_servicelb_pool: pools }: HostChoice): string[] =>
  [pools ?? []].flat().flatMap((list) => list.split(',').map((pool) => pool.trim()))

/** Returns what the inventory selects on all nodes. */
export const k3sServicelbSelection = pure((nodes: Hosts, hostvars: HostVars<HostChoice>): Selection => {
  const hosts = nodes.map((host) => hostvars[host]!)
  return {
    isSet: hosts.some((host) => host.k3s_servicelb === true || (host.k3s_servicelb_pool ?? null) !== null),
    sharedPools: [...new Set(hosts.map(poolsOf).flatMap((pools) => (pools.length > 1 ? pools : [])))],
  }
})

/** Returns the labels of a node, and whether ServiceLB may use it. */
export const k3sServicelbNode = pure(({ isSet, sharedPools }: Selection, host: HostChoice) => {
  const pools = poolsOf(host)
  const isSelected =
    isSet && host.k3s_servicelb !== false && (host.k3s_servicelb === true || pools.length > 0)
  const labels = k3sServicelbLabels({
    k3s_servicelb_has_selection: isSet,
    k3s_servicelb: host.k3s_servicelb,
    k3s_servicelb_used: isSelected,
    k3s_servicelb_pools: pools,
    k3s_servicelb_shared: sharedPools,
  })
  return { labels, serves: isSelected || !isSet }
})

/**
 * Returns the node labels that ServiceLB selects hosts by. Labels that do not apply are null, so that they are removed.
 * A host in several pools gets one label per pool.
 */
export const k3sServicelbLabels = pure(
  (input: {
    k3s_servicelb_has_selection: boolean
    k3s_servicelb: boolean | null
    k3s_servicelb_used: boolean
    k3s_servicelb_pools: readonly string[]
    k3s_servicelb_shared: readonly string[]
  }) => {
    if (!input.k3s_servicelb_has_selection && input.k3s_servicelb !== false) return {}
    const { k3s_servicelb_used: isUsed, k3s_servicelb_pools: pools } = input
    const shared = input.k3s_servicelb_shared.map((pool) => [
      `lbpool.${prefix}/${pool}`,
      isUsed && pools.length > 1 && pools.includes(pool) ? 'true' : null,
    ])
    return {
      [`${prefix}/enablelb`]: isUsed ? 'true' : null,
      [`${prefix}/lbpool`]: isUsed && pools.length === 1 ? pools[0] : null,
      ...Object.fromEntries(shared),
    }
  },
)
