import { Fatal } from '../core/log.js'
import { version, versionNumbers } from '../core/version.js'
import type { Kv } from './kv.js'

/** The key of the cluster's etcd version: the highest minor version that all members have reached. */
export const etcdVersionKey = '/etcd-version'

/** Returns the etcd minor version in a k3s release: 3.6 since v1.33.11 and v1.34.0, and 3.7 since v1.37.0. */
export function etcdMinor(release: string): number {
  const [, minor, patch] = versionNumbers(release)
  if (minor >= 37) return 7
  return minor >= 34 || (minor === 33 && patch >= 11) ? 6 : 5
}

/** Rejects a downgrade. @throws Fatal with etcd's message if the data belongs to a newer minor version */
export function refuseOlderEtcd(kv: Kv, release: string = version): void {
  const written = kv.data.get(etcdVersionKey)?.value as number | undefined
  const currentMinor = etcdMinor(release)
  if (written !== undefined && written > currentMinor)
    throw new Fatal(
      `panic: invalid downgrade; server version is lower than determined cluster version (current-server-version: 3.${currentMinor}, determined-cluster-version: 3.${written})`,
      '',
    )
}
