import type { Finding } from 'tsplay'
import { didYouMean, editDistance } from 'tsplay/kit'
import { type Cluster, noEffect } from './cluster.js'
import { isInstallerVariable } from './installer-variables.js'

const ownPrefix = /^(k3s|k8s|kube|kubeadm|kubernetes|cluster)_/

/** Returns a name without the words that users tend to exchange: `k3s_taints` and `cluster_node_taints` give `taints`. */
const stemOf = (name: string): string => name.replace(ownPrefix, '').replace(/^node_(?!prep)/, '')

/** Reports variables that nothing reads, and whose name is almost one of ours. */
export function nameFindings(cluster: Cluster): Finding[] {
  const { run, documented, currentNames } = cluster
  const problems = new Map<string, readonly [message: string, hint: string | undefined] | undefined>()
  const problemOf = (name: string) => {
    const isKnown = documented.has(name) || currentNames.has(name) || name.startsWith('ansible_')
    if (isKnown || isInstallerVariable(name, cluster)) return undefined
    const meant = nearMiss(name, cluster)
    const hint = meant && `did you mean '${meant}'?`
    if (ownPrefix.test(name) && run.isInternal(name))
      return [`'${name}' is an internal variable, which the inventory cannot set`, hint] as const
    if (!meant || run.reads(name) || run.userReads(name)) return undefined
    return [`nothing uses the variable '${name}'`, hint] as const
  }
  return cluster.settings.flatMap((setting) => {
    const { name } = setting
    if (!problems.has(name)) problems.set(name, problemOf(name))
    const problem = problems.get(name)
    // `-e` overrides internal variables too.
    return problem && !(setting.isExtra && run.isInternal(name)) ? [noEffect(setting, ...problem)] : []
  })
}

function nearMiss(given: string, { documented, currentNames, distribution }: Cluster): string | undefined {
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
  const close = [...names, ...currentNames.keys()].filter((known) => known.length >= 8 && isClose(known))
  const typo = didYouMean(name, close)
  if (typo) return currentNames.get(typo) ?? typo
  if (!hasPrefix && !/^node_(labels|taints)$/.test(name)) return undefined
  const stem = stemOf(name)
  return names.find((known) => known.includes('_') && stemOf(known) === stem)
}
