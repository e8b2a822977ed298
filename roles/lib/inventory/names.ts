import type { Finding } from 'tsplay'
import { didYouMean, editDistance } from 'tsplay/kit'
import { type Cluster, noEffect } from './cluster.js'
import { isInstallerVariable } from './installer-variables.js'
import { installerNames } from './installers.js'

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

/** The prefixes of the settings: `cluster_`, and the names of the shipped roles. */
const settingPrefix =
  /^(k3s|kube|kubeadm|cluster|firewall|node_prep|preflight|api_vip|cgroup_driver|container_runtime|conformance)_/i

/** The variables of public firewall roles, such as those of geerlingguy, robertdebock, mikegleasonjr and linux-system-roles. */
const ofFirewallRoles = new RegExp(
  `^firewall_(${`state enabled_at_boot flush_rules_and_chains template (allowed|allowed_incoming|forwarded)_(tcp|udp)_ports
  (ip6_)?additional_rules enable_ipv6 log_dropped_packets disable_(firewalld|ufw|conflicting_services) services ports rules
  interfaces default_(protocol|rule) v[46]_(configure|add_comment|(flush|default|group|host)_rules)`
    .split(/\s+/)
    .join('|')})$`,
)

interface NameProblem {
  readonly kind: 'internal' | 'unread'
  readonly meant: string | undefined
}

/** @param reachesCluster whether a host of the cluster gets the variable. Other hosts may use our prefixes as they like */
function problemOf(name: string, reachesCluster: boolean, cluster: Cluster): NameProblem | undefined {
  const { run, documented } = cluster
  const isKnown = documented.has(name) || name.startsWith('ansible_')
  if (isKnown || run.ownNames.has(name) || isInstallerVariable(name, cluster) || sharedSetting(name, cluster))
    return undefined
  const meant = nearMiss(name, cluster)
  if (ownPrefix.test(name) && run.isInternal(name)) return { kind: 'internal', meant }
  if (!meant && !(reachesCluster && settingPrefix.test(name))) return undefined
  if (run.reads(name) || run.options.has(name) || run.userReads(name) || ofFirewallRoles.test(name))
    return undefined
  return run.projectReads(name) || (!meant && run.shippedReads(name)) ? undefined : { kind: 'unread', meant }
}

/** Reports internal variables, and those that nothing reads although they have one of our prefixes, or almost one of our names. */
export function nameFindings(cluster: Cluster): Finding[] {
  const { run, settings, servers, agents } = cluster
  const etcd = cluster.groups.get(
    String(cluster.settingOf(cluster.firstServer ?? 'localhost', 'kubeadm_etcd_group')?.value ?? 'etcd'),
  )
  const members = new Set([...servers, ...agents, ...(etcd?.hosts ?? [])])
  const found = [...Map.groupBy(settings, ({ name }) => name)].flatMap(([name, places]) => {
    const ofMembers = places.filter(
      ({ hosts }) => !cluster.isFinal || hosts.some((host) => members.has(host)),
    )
    const problem = problemOf(name, ofMembers.length > 0, cluster)
    // `-e` overrides internal variables too.
    const shown = places.filter(({ isExtra }) => !(isExtra && problem && run.isInternal(name)))
    return problem && shown.length > 0 ? [{ name, ...problem, places: shown }] : []
  })
  const unknown = found.filter(({ kind, meant }) => kind === 'unread' && !meant)
  const foreign = [...run.ownNames, ...found.map(({ name }) => name), ...installerNames(cluster)]
  const declare = `add this line to the variables of all hosts: tsplay_own_names: [${[...new Set(foreign)].join(', ')}]`
  const single = found.flatMap(({ name, kind, meant, places }) => {
    const guess = meant && `did you mean '${meant}'?`
    if (kind === 'internal')
      return places.map((at) =>
        noEffect(at, `'${name}' is an internal variable, which the inventory cannot set`, guess),
      )
    const hint = unknown.length > 0 ? guess : `${guess} If it is your own, ${declare}`
    return meant ? places.map((at) => noEffect(at, `nothing uses the variable '${name}'`, hint)) : []
  })
  if (!unknown[0]) return single
  const names = unknown.map(({ name }) => `'${name}'`).join(', ')
  const [noun, they] = unknown.length === 1 ? ['variable', 'it is'] : ['variables', 'they are']
  const hint = `\`tsplay doc settings\` lists the settings. If ${they} your own, ${declare}`
  return [...single, noEffect(unknown[0].places[0], `nothing uses the ${noun} ${names}`, hint)]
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
