import {
  chooseSnapshot,
  ownSnapshots,
  type ServerFile,
  type Snapshot,
  timeIn,
  toleranceSeconds,
} from './snapshots.js'

export interface Seeker {
  /** The node names of the servers. */
  readonly nodes: readonly string[] | undefined
  /** When the cluster on the servers was created, if there is one. */
  readonly created: number | undefined
  /** Whether the token comes from the user, and not from the servers. The restore checks the snapshot against it. */
  readonly bringsToken: boolean
}

/** k3s writes this key when it creates a cluster. No rotation replaces it, and its time survives a join and a restore. */
export const creationTime = (files: readonly ServerFile[]): number | undefined =>
  files.find(({ path }) => path.endsWith('/server/cred/ipsec.psk'))?.mtime

/**
 * Selects the snapshot for `latest`. A folder in S3 may have those of other clusters, also of an earlier one with the same nodes.
 * A user who brings a token wants that earlier cluster, and not the empty one that has replaced it.
 * @returns no snapshot if all may be of other clusters
 */
export function latestSnapshot(
  all: readonly Snapshot[],
  { nodes, created = 0, bringsToken }: Seeker,
): { chosen?: Snapshot; warning?: string } {
  const snapshots = all.filter(({ name, host }) => host !== null || timeIn(name) !== undefined)
  const earlier = snapshots.filter(({ host, time }) => host === null && time < Math.floor(created))
  const wantsEarlier = bringsToken && earlier.length > 0
  const ofPeriod = wantsEarlier ? earlier : snapshots.filter((each) => !earlier.includes(each))
  const own = nodes ? ownSnapshots(ofPeriod, nodes) : ofPeriod
  const chosen = chooseSnapshot(own.length === 0 && bringsToken ? ofPeriod : own, 'latest')
  if (!chosen) return {}
  const start = `the latest snapshot is ${chosen.name}`
  if (wantsEarlier)
    return { chosen, warning: `${start}, of the cluster that preceded the one on the servers` }
  if (own.length === 0)
    return { chosen, warning: `${start}, although no server of the inventory has taken it` }
  const rivals = snapshots.filter(
    (each) => earlier.includes(each) || each.time - chosen.time >= toleranceSeconds,
  )
  const rival = chooseSnapshot(rivals, 'latest')
  return rival
    ? { chosen, warning: `${start}, and not ${rival.name}, which may be of another cluster` }
    : { chosen }
}
