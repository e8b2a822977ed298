import { minorOf, type Release } from 'tsplay/roles/kube_cluster/lib/releases.js'
import { changesEtcd } from './etcd.js'

/** Why a node whose new release does not start cannot just run the old one again; undefined: it can. */
export function rollbackProblem(server: boolean, from: Release, to: Release): string | undefined {
  // An agent keeps no data, and may be older than its servers.
  if (!server || (minorOf(from) === minorOf(to) && !changesEtcd(from, to))) return undefined
  return (
    `${from} may have changed the data of the cluster, and ${to} may not be able to read it. Repair the cause and run the same ` +
    `command again; to go back, restore the snapshot that was taken before the upgrade with ${to} (restore.yaml)`
  )
}
