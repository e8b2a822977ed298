import type { Finding } from 'tsplay'
import { editDistance, hostList } from 'tsplay/kit'
import { type Cluster, noEffect } from './cluster.js'

const clusterName = /^(k3s|k8s|kube|kubeadm|kubernetes)([_-]?cluster)?$/
const agentName = /^((k3s|k8s|kube)[_-])?(workers?|agents?|nodes?)$/
const serverName = /^((k3s|k8s|kube)[_-])?(masters?|servers?|control[_-]?planes?)$/

export const groupFindings = (cluster: Cluster): Finding[] =>
  cluster.isFinal ? [...strayHosts(cluster), ...emptyGroups(cluster)] : []

/** Returns the groups that match, and all their descendants. */
function groupsBelow({ groups }: Cluster, matches: (name: string) => boolean): (name: string) => boolean {
  const known = new Map<string, boolean>()
  const isBelow = (name: string): boolean => {
    if (!known.has(name))
      known.set(name, false).set(name, matches(name) || [...groups.get(name)!.parents].some(isBelow))
    return known.get(name)!
  }
  return isBelow
}

/** Reports hosts that are neither servers nor agents, although their group says that they belong to the cluster. */
function strayHosts(cluster: Cluster): Finding[] {
  const { servers, agents } = cluster
  const [serverGroup, agentGroup] = cluster.isKubespray
    ? ['kube_control_plane', 'kube_node']
    : [cluster.serverGroup, cluster.agentGroup]
  const isForServers = (name: string) => serverName.test(name) || editDistance(name, serverGroup) === 1
  const isForAgents = (name: string) => agentName.test(name) || editDistance(name, agentGroup) === 1
  const belongs = groupsBelow(
    cluster,
    (name) =>
      clusterName.test(name) ||
      (servers.size === 0 && isForServers(name)) ||
      (agents.size === 0 && isForAgents(name)),
  )
  const etcdGroup = cluster.firstServer && cluster.settingOf(cluster.firstServer, 'kubeadm_etcd_group')?.value
  const etcdHosts =
    cluster.distribution === 'k3s' ? [] : cluster.groups.get(String(etcdGroup ?? 'etcd'))?.hosts
  const named = new Set(etcdHosts)
  // A group with variables and a parent may list the same host. The child comes later, and is the better place.
  return [...cluster.groups]
    .toReversed()
    .flatMap(([group, { ownHosts }]) => {
      if (!belongs(group)) return []
      const hosts = [...ownHosts].filter(
        (host) => !servers.has(host) && !agents.has(host) && !named.has(host),
      )
      if (hosts.length === 0) return []
      for (const host of hosts) named.add(host)
      const list = hostList(hosts)
      const [variable, parent] = isForServers(group)
        ? ['server_group', serverGroup]
        : ['agent_group', agentGroup]
      const canRename = !cluster.isKubespray && !cluster.groups.has(parent)
      return noEffect(
        { group },
        `the cluster leaves out ${list} of the group ${group}: its nodes are in ${serverGroup} and ${agentGroup}`,
        clusterName.test(group)
          ? 'move each host into one of these groups'
          : `make ${group} a child of ${parent}${canRename ? `, or set ${variable}: ${group} for the group all` : ''}`,
      )
    })
    .toReversed()
}

/** Reports a group with settings and without hosts, such as a `k3s_cluster` without children. An empty pool is fine. */
function emptyGroups(cluster: Cluster): Finding[] {
  if (cluster.servers.size === 0 || cluster.isKubespray) return []
  const isPool = groupsBelow(cluster, (name) => name === cluster.serverGroup || name === cluster.agentGroup)
  const found = new Map<string, Finding>()
  for (const setting of cluster.settings) {
    const { group, hosts, name } = setting
    if (group === undefined || hosts.length > 0 || found.has(group)) continue
    if (isPool(group) || !cluster.variableOf(setting)) continue
    const hint = `give it the children ${cluster.serverGroup} and ${cluster.agentGroup}, or move its variables`
    found.set(group, noEffect(setting, `'${name}' has no effect: the group ${group} has no hosts`, hint))
  }
  return [...found.values()]
}
