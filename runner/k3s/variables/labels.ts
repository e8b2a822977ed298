import { combine } from '../../expression/helpers/data.js'
import { decision } from './decision.js'

const prefix = 'svccontroller.k3s.cattle.io'

/**
 * Labels by which ServiceLB chooses its hosts: it uses those that have them, so the others must lose them. A host in several
 * pools has a label for each.
 */
export const k3sServicelbLabels = decision(
  [
    'k3s_servicelb_chosen',
    'k3s_servicelb',
    'k3s_servicelb_used',
    'k3s_servicelb_pools',
    'k3s_servicelb_shared',
  ],
  (vars) => {
    if (!vars.k3s_servicelb_chosen && vars.k3s_servicelb !== false) return {}
    const { k3s_servicelb_used: isUsed, k3s_servicelb_pools: pools } = vars
    const shared = vars.k3s_servicelb_shared.map((pool) => [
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

/** All labels of a node; `null` removes one. `k3s_node_labels` wins over the variables for single labels. */
export const k3sWantedLabels = decision(
  ['k3s_zone', 'k3s_zone_label', 'k3s_region', 'k3s_servicelb_labels', 'k3s_node_labels'],
  (vars) =>
    combine(
      vars.k3s_zone === null ? {} : { [vars.k3s_zone_label]: vars.k3s_zone },
      vars.k3s_region === null ? {} : { 'topology.kubernetes.io/region': vars.k3s_region },
      vars.k3s_servicelb_labels,
      vars.k3s_node_labels,
    ),
)

const reserved = /^([^/]+\.)?(kubernetes|k8s)\.io\//
const allowed =
  /^(([^/]+\.)?(kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(zone|region)$|kubernetes\.io\/(hostname|arch|os)$)/

const needsApi = (key: string): boolean => reserved.test(key) && !allowed.test(key)

/** The labels that only the API can set. */
export const k3sApiLabels = decision(['k3s_wanted_labels'], ({ k3s_wanted_labels: labels }) =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => needsApi(key))),
)

/** The labels that a node may give itself when it registers: with another one of Kubernetes' own, it would not start. */
export const k3sLabels = decision(['k3s_wanted_labels'], ({ k3s_wanted_labels: labels }) =>
  Object.entries(labels)
    .filter(([key, value]) => value !== null && !needsApi(key))
    .map(([key, value]) => `${key}=${value}`),
)

/** What a node reads when it registers, and never again. */
export const k3sRegistration = decision(['k3s_labels', 'k3s_node_taints'], (vars) => ({
  ...(vars.k3s_labels.length === 0 ? {} : { 'node-label+': vars.k3s_labels }),
  ...((vars.k3s_node_taints ?? []).length === 0 ? {} : { 'node-taint+': vars.k3s_node_taints }),
}))
