import { pure } from 'tsplay'
import { combine } from 'tsplay/kit'
import type { Text } from '../lib/types.js'

const prefix = 'svccontroller.k3s.cattle.io'

/**
 * Labels by which ServiceLB chooses its hosts: it uses those that have them, so the others must lose them. A host in several
 * pools has a label for each.
 */
export const k3sServicelbLabels = pure(
  (input: {
    k3s_servicelb_chosen: boolean
    k3s_servicelb: boolean | null
    k3s_servicelb_used: boolean
    k3s_servicelb_pools: readonly string[]
    k3s_servicelb_shared: readonly string[]
  }) => {
    if (!input.k3s_servicelb_chosen && input.k3s_servicelb !== false) return {}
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

/** All labels of a node; `null` removes one. `k3s_node_labels` wins over the variables for single labels. */
export const k3sWantedLabels = pure(
  (input: {
    k3s_zone: Text
    k3s_zone_label: string
    k3s_region: Text
    k3s_servicelb_labels: Readonly<Record<string, string | null>>
    k3s_node_labels: Readonly<Record<string, unknown>>
  }) =>
    combine(
      input.k3s_zone === null ? {} : { [input.k3s_zone_label]: input.k3s_zone },
      input.k3s_region === null ? {} : { 'topology.kubernetes.io/region': input.k3s_region },
      input.k3s_servicelb_labels,
      input.k3s_node_labels,
    ),
)

const reserved = /^([^/]+\.)?(kubernetes|k8s)\.io\//
const allowed =
  /^(([^/]+\.)?(kubelet|node)\.kubernetes\.io\/|topology\.kubernetes\.io\/(zone|region)$|kubernetes\.io\/(hostname|arch|os)$)/

const needsApi = (key: string): boolean => reserved.test(key) && !allowed.test(key)

/** The labels that only the API can set. */
export const k3sApiLabels = pure(
  ({ k3s_wanted_labels: labels }: { k3s_wanted_labels: Readonly<Record<string, unknown>> }) =>
    Object.fromEntries(Object.entries(labels).filter(([key]) => needsApi(key))),
)

/** The labels that a node may register with. With a reserved label, kubelet would not start. */
export const k3sLabels = pure(
  ({ k3s_wanted_labels: labels }: { k3s_wanted_labels: Readonly<Record<string, unknown>> }) =>
    Object.entries(labels)
      .filter(([key, value]) => value !== null && !needsApi(key))
      .map(([key, value]) => `${key}=${value}`),
)

/** The settings that a node reads only when it registers. */
export const k3sRegistration = pure(
  (input: { k3s_labels: readonly string[]; k3s_node_taints: readonly string[] | null }) => ({
    ...(input.k3s_labels.length === 0 ? {} : { 'node-label+': input.k3s_labels }),
    ...((input.k3s_node_taints ?? []).length === 0 ? {} : { 'node-taint+': input.k3s_node_taints }),
  }),
)
