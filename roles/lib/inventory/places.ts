import { isDeepStrictEqual } from 'node:util'
import type { Finding, Setting } from 'tsplay'
import { type Cluster, noEffect, type Variable } from './cluster.js'

/** Reports a setting of the other distribution, or one that no host gets that could use it. */
export function placeFinding(setting: Setting, variable: Variable, cluster: Cluster): Finding | undefined {
  const { name, hosts } = setting
  const { distribution, servers, agents, firstServer } = cluster
  if (!cluster.isFinal) return undefined
  if (variable.place === 'all') {
    const used = variable.name === 'server_group' ? cluster.serverGroup : cluster.agentGroup
    if (setting.isExtra || setting.group === 'all' || setting.value === used) return undefined
    const hint = 'set it for the group all, or with -e: plays choose their hosts before other variables apply'
    return noEffect(setting, `'${name}' does not choose the hosts here`, hint)
  }
  if (distribution === undefined || firstServer === undefined) return undefined
  const reaches = (some: ReadonlySet<string>): boolean => hosts.some((host) => some.has(host))
  if (!reaches(servers) && !reaches(agents)) return undefined
  if ((variable.distribution ?? distribution) !== distribution)
    return noEffect(
      setting,
      `'${name}' is for ${variable.distribution}, and has no effect with ${distribution}`,
      distribution === 'k3s' ? 'for a kubeadm cluster, set distribution: kubeadm' : undefined,
    )
  if (variable.place === 'servers' && !reaches(servers))
    return noEffect(
      setting,
      `'${name}' has no effect on agents`,
      `set it for the group ${cluster.serverGroup}`,
    )
  if (variable.place === 'agents' && agents.size > 0 && !reaches(agents))
    return noEffect(
      setting,
      `'${name}' has no effect on servers`,
      `set it for the group ${cluster.agentGroup}`,
    )
  if (variable.place !== 'first server' || hosts.includes(firstServer)) return undefined
  const used = cluster.settingOf(firstServer, name)
  if (used && isDeepStrictEqual(used.value, setting.value)) return undefined
  if (name === 'distribution' && (setting.value === distribution || !isDistribution(setting.value)))
    return undefined
  return noEffect(
    setting,
    `'${name}' is read from the first server, ${firstServer}, and has no effect here`,
    'set it for the whole cluster',
  )
}

const isDistribution = (value: unknown): boolean => value === 'k3s' || value === 'kubeadm'

/** Whether the setting may belong to another cluster or to the user's own playbooks, whatever its name. */
export function isForOthers(
  { name, hosts, isExtra }: Setting,
  variable: Variable,
  cluster: Cluster,
): boolean {
  const { distribution, servers, agents } = cluster
  if (distribution === undefined) return false
  // The argument VERSION of a command sets the version of both distributions.
  const isArgument =
    isExtra &&
    name === `${variable.distribution}_version` &&
    cluster.settingOf(cluster.firstServer!, `${distribution}_version`)?.isExtra
  if ((variable.distribution ?? distribution) !== distribution)
    return isArgument || cluster.run.userReads(name)
  return hosts.length > 0 && !hosts.some((host) => servers.has(host) || agents.has(host))
}

/** Whether a host that uses the variable gets this setting. */
export function isInEffect(setting: Setting, { place }: Variable, cluster: Cluster): boolean {
  const uses = (host: string): boolean =>
    cluster.servers.has(host)
      ? place !== 'agents'
      : cluster.agents.has(host) && place !== 'servers' && place !== 'first server'
  return (
    cluster.isFinal &&
    !cluster.run.userSets(setting.name) &&
    setting.hosts.some((host) => uses(host) && cluster.settingOf(host, setting.name) === setting)
  )
}
