import { pure } from 'tsplay'

const prefix = 'svccontroller.k3s.cattle.io'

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
