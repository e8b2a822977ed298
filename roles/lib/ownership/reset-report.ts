import { hostList } from 'tsplay/kit'
import type { Identity } from '../cluster/identity.js'
import type { Installations } from './installations.js'
import { byCluster, type Distribution, foundOf, otherDistribution } from './owner.js'

type Hosts = readonly (readonly [name: string, Installations | null])[]

const formatNames = (names: readonly string[]): string => hostList(names, { isWhole: true, isOrdered: true })

/** Returns one line per cluster found on the hosts, followed by lines for the remaining hosts. */
export function describeHosts(hosts: Hosts, distribution: Distribution): string[] {
  const members: { name: string; cluster: Identity }[] = []
  const rest = new Map<string, string[]>()
  for (const [name, host] of hosts) {
    const found = host && foundOf(host, distribution)
    const other = host && otherDistribution(host, distribution)
    if (found?.cluster && !other) {
      members.push({ name, cluster: found.cluster })
      continue
    }
    const kind =
      found === null
        ? 'unreachable'
        : other
          ? `${other}, which a reset of ${distribution} leaves`
          : found.problem
            ? `an unknown cluster (${found.problem})`
            : 'no cluster'
    rest.set(kind, [...(rest.get(kind) ?? []), name])
  }
  const clusters = byCluster(members)
  return [
    ...(clusters.length > 1
      ? [`these hosts belong to ${clusters.length} different clusters, and all of them will be reset`]
      : []),
    ...clusters.map(
      (group) =>
        `the cluster with the CA ${group[0]!.cluster.ca.slice(0, 12)}: ${formatNames(group.map(({ name }) => name))}`,
    ),
    ...[...rest].map(([kind, names]) => `${kind}: ${formatNames(names)}`),
  ]
}

/** Lists the cluster data that a reset of these hosts does not delete. */
export function remainingData(hosts: Hosts): string[] {
  const lines = hosts.flatMap(([name, host]) => {
    if (host === null) return []
    const { settings, datastore, data_dir: dataDir, other_data: others } = host.k3s
    const describeExternalPath = (key: string, content: string): string[] => {
      const path = settings[key]
      return typeof path === 'string' && !path.startsWith(`${dataDir}/`)
        ? [`${content} in ${path} on ${name}`]
        : []
    }
    return [
      ...(datastore === 'external' ? ['the external database'] : []),
      ...(settings['etcd-s3'] === true ? ['the snapshots in S3'] : []),
      ...describeExternalPath('etcd-snapshot-dir', 'the snapshots'),
      ...describeExternalPath('default-local-storage-path', 'the volumes'),
      ...others.map((dir) => `the datastore in ${dir} on ${name}`),
    ]
  })
  return [...new Set(lines)]
}
