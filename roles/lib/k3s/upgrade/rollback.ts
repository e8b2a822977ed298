import { commandText } from 'tsplay/kit'
import { minorOf, type Release } from '../../cluster/releases.js'
import { changesEtcd } from './etcd.js'

/** Returns the reason why a node cannot roll back after a failed upgrade, or undefined if it can. */
export function rollbackProblem(server: boolean, from: Release, to: Release): string | undefined {
  // An agent has no datastore, and may run an older release than its servers.
  if (!server || (minorOf(from) === minorOf(to) && !changesEtcd(from, to))) return undefined
  return (
    `${from} may have changed the data of the cluster, and ${to} may not be able to read it. Repair the cause and run the same ` +
    `command again; to go back, restore the snapshot that was taken before the upgrade with ${to} (${commandText('restore')})`
  )
}
