import { minorOfEtcd, missedEtcdStep } from 'tsplay/roles/kube_cluster/lib/etcd.js'
import { isOlder, type Release } from 'tsplay/roles/kube_cluster/lib/releases.js'

/** The etcd in releases of k3s, from each release on. Only versions that restrict upgrades are listed. */
const embedded: readonly (readonly [since: Release, etcd: string])[] = [
  ['v1.37.0+k3s1', '3.7.0'],
  ['v1.36.2+k3s1', '3.6.12'],
  ['v1.34.0+k3s1', '3.6.4'],
  ['v1.33.11+k3s1', '3.6.7'],
  ['v1.33.7+k3s3', '3.5.26'],
  ['v1.33.0+k3s1', '3.5.21'],
  ['v1.32.11+k3s3', '3.5.26'],
]

/** The release of k3s to go through, by the minor of etcd to reach. */
const through = { '3.6': 'v1.33.10+k3s1', '3.7': 'v1.36.4+k3s1' } as const

/** The version of etcd in a release of k3s; releases older than the table count as 3.5.0. */
export const etcdOf = (release: Release): string =>
  embedded.find(([since]) => !isOlder(release, since))?.[1] ?? '3.5.0'

/** Whether two releases have etcd of different minors: data of the newer one cannot be read by the older. */
export const changesEtcd = (from: Release, to: Release): boolean =>
  minorOfEtcd(etcdOf(from)) !== minorOfEtcd(etcdOf(to))

/** Why etcd's data does not survive an upgrade of k3s in one step, and the release to go through; undefined: it does. */
export function etcdProblem(from: Release, to: Release): string | undefined {
  const [old, next] = [etcdOf(from), etcdOf(to)]
  const missed = missedEtcdStep(old, next)
  return (
    missed &&
    `${to} has etcd ${minorOfEtcd(next)}. Upgrading to it needs etcd ${missed.from} or later, but ${from} has ${old}: ` +
      `${missed.risk}. Upgrade all servers to ${through[missed.to]} first`
  )
}
