import type { Finding } from 'tsplay'
import { didYouMean, editDistance } from 'tsplay/kit'
import { type Cluster, noEffect } from './cluster.js'
import { isInstallerVariable } from './installer-variables.js'

const ownPrefix = /^(k3s|k8s|kube|kubeadm|kubernetes|cluster)_/

/** Returns a name without the words that users tend to exchange: `k3s_taints` and `cluster_node_taints` give `taints`. */
const stemOf = (name: string): string => name.replace(ownPrefix, '').replace(/^node_(?!prep)/, '')

/** Returns the setting of both distributions that a name with the prefix of one stands for: `cluster_charts` for `k3s_charts`. */
function sharedSetting(name: string, cluster: Cluster): string | undefined {
  const { documented } = cluster
  if (!/^k3s_/.test(name) || documented.has(name) || isInstallerVariable(name, cluster)) return undefined
  return [...documented.keys()].find(
    (known) => known.startsWith('cluster_') && stemOf(known) === stemOf(name),
  )
}

/**
 * Reports the names that stand for a shared setting. A run that ignored them would act on the default, and delete the charts,
 * for example. So they stop each run that may configure the cluster.
 */
export function sharedFindings(cluster: Cluster): Finding[] {
  const { run, settings } = cluster
  const own = run.ownVariables()
  const places = [
    ...settings.map((at) => ({ name: at.name, hosts: at.hosts, place: { at } })),
    ...[...own].map(([name, span]) => ({ name, hosts: [...cluster.servers], place: { span } })),
  ]
  return places.flatMap(({ name, hosts, place }): Finding[] => {
    const meant = sharedSetting(name, cluster)
    if (!meant || run.ownNames.has(name)) return []
    const isRead = run.userReads(name)
    if (isRead && (own.has(meant) || hosts.every((host) => cluster.settingOf(host, meant)))) return []
    const hint = `rename it to '${meant}'${isRead ? `. If it is your own variable, list it in tsplay_own_names` : ''}`
    const severity = run.hasOwnPlays ? 'error' : 'warning'
    return [
      {
        ...place,
        code: 'no-effect',
        severity,
        message: `'${name}' is not a setting: the setting is '${meant}'`,
        hint,
      },
    ]
  })
}

/** Reports variables that nothing reads, and whose name is almost one of ours. */
export function nameFindings(cluster: Cluster): Finding[] {
  const { run, documented } = cluster
  const problems = new Map<string, readonly [message: string, hint: string | undefined] | undefined>()
  const problemOf = (name: string) => {
    const isKnown = documented.has(name) || name.startsWith('ansible_')
    if (isKnown || isInstallerVariable(name, cluster) || sharedSetting(name, cluster)) return undefined
    const meant = nearMiss(name, cluster)
    const hint = meant && `did you mean '${meant}'?`
    if (ownPrefix.test(name) && run.isInternal(name))
      return [`'${name}' is an internal variable, which the inventory cannot set`, hint] as const
    if (!meant || run.reads(name) || run.userReads(name)) return undefined
    return [`nothing uses the variable '${name}'`, hint] as const
  }
  return cluster.settings.flatMap((setting) => {
    const { name } = setting
    const problem = problems.getOrInsertComputed(name, problemOf)
    // `-e` overrides internal variables too.
    return problem && !(setting.isExtra && run.isInternal(name)) ? [noEffect(setting, ...problem)] : []
  })
}

function nearMiss(given: string, { documented, distribution }: Cluster): string | undefined {
  const name = given.toLowerCase().replaceAll('-', '_')
  const other = distribution === 'kubeadm' ? 'k3s_' : 'kubeadm_'
  const names = [...documented.keys()].sort(
    (a, b) => Number(a.startsWith(other)) - Number(b.startsWith(other)),
  )
  const hasPrefix = ownPrefix.test(name)
  // Short names such as `tokens`, and names that differ in a digit, are usually the user's own.
  const maxEdits = hasPrefix && name.length >= 12 ? 2 : name.length >= 8 ? 1 : 0
  const isClose = (known: string): boolean =>
    Math.abs(known.length - name.length) <= maxEdits &&
    editDistance(name, known) <= maxEdits &&
    (name === known || name.replace(/\d/g, '') !== known.replace(/\d/g, ''))
  const close = names.filter((known) => known.length >= 8 && isClose(known))
  const typo = didYouMean(name, close)
  if (typo) return typo
  if (!hasPrefix && !/^node_(labels|taints)$/.test(name)) return undefined
  const stem = stemOf(name)
  return names.find((known) => known.includes('_') && stemOf(known) === stem)
}
