import type { Finding } from 'tsplay'
import { type Cluster, refusal } from './cluster.js'
import { isInEffect } from './places.js'
import { sizeProblems } from './pool-sizes.js'

/** Checks `cluster_pool_sizes` against the groups, in the runs that apply it. */
export function poolFindings(cluster: Cluster): Finding[] {
  if (cluster.isKubespray || !(cluster.appliesAll || cluster.run.options.has('replicas'))) return []
  const groups = Object.fromEntries([...cluster.groups].map(([name, { hosts }]) => [name, hosts]))
  return cluster.settings.flatMap((setting) => {
    const variable =
      setting.name === 'cluster_pool_sizes' && !setting.isComputed && cluster.variableOf(setting)
    if (!variable || !isInEffect(setting, variable, cluster)) return []
    const { value } = setting
    if (typeof value !== 'object' || Array.isArray(value)) return []
    const sizes = Object.entries(value ?? {}).map(([pool, size]) => [pool, Number(size)] as const)
    return sizeProblems(sizes, { groups, agents: [...cluster.agents] }).map(({ cause, place, remedies }) => {
      const { text } = remedies![0]!
      return { ...refusal(setting, cause, text[0]!.toLowerCase() + text.slice(1)), path: place?.path }
    })
  })
}
