import { minorOfEtcd, missedEtcdStep } from '../../cluster/datastore/etcd.js'
import { isOlder, type Release } from '../../cluster/releases.js'

/** The etcd version embedded in k3s, starting at each release. Only versions that restrict upgrades are listed. */
const etcdVersions: readonly (readonly [since: Release, etcd: string])[] = [
  ['v1.37.0+k3s1', '3.7.0'],
  ['v1.36.2+k3s1', '3.6.12'],
  ['v1.34.0+k3s1', '3.6.4'],
  ['v1.33.11+k3s1', '3.6.7'],
  ['v1.33.7+k3s3', '3.5.26'],
  ['v1.33.0+k3s1', '3.5.21'],
  ['v1.32.11+k3s3', '3.5.26'],
]

/** The intermediate k3s release required to reach each etcd minor version. */
const intermediateReleases = { '3.6': 'v1.33.10+k3s1', '3.7': 'v1.36.4+k3s1' } as const

/** Returns the etcd version in a k3s release. Releases older than the table are treated as having 3.5.0. */
export const etcdOf = (release: Release): string =>
  etcdVersions.find(([since]) => !isOlder(release, since))?.[1] ?? '3.5.0'

/** Whether two releases embed different etcd minor versions. The older etcd cannot read the newer one's data. */
export const changesEtcd = (from: Release, to: Release): boolean =>
  minorOfEtcd(etcdOf(from)) !== minorOfEtcd(etcdOf(to))

/** Returns an error naming the required intermediate release if a direct upgrade would endanger the etcd data. */
export function etcdProblem(from: Release, to: Release): string | undefined {
  const [old, next] = [etcdOf(from), etcdOf(to)]
  const missed = missedEtcdStep(old, next)
  return (
    missed &&
    `${to} has etcd ${minorOfEtcd(next)}. Upgrading to it needs etcd ${missed.from} or later, but ${from} has ${old}: ` +
      `${missed.risk}. Upgrade all servers to ${intermediateReleases[missed.to]} first`
  )
}
