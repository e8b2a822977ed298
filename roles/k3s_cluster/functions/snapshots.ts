import { pure } from 'tsplay'
import { parseInterval } from 'tsplay/roles/kube_backup/lib/interval.js'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Installation } from 'tsplay/roles/kube_ownership/lib/k3s/read.js'

/** Returns the settings with which k3s itself takes the scheduled backups of etcd. Without a retention, its own applies. */
export const k3sSnapshotSettings = pure((interval: unknown, retention: unknown): Settings => {
  const cron = parseInterval(interval)?.cron
  if (cron === undefined) return {}
  return {
    'etcd-snapshot-schedule-cron': cron,
    ...((retention ?? null) !== null && { 'etcd-snapshot-retention': Number(retention) }),
  }
})

/** Returns where the scheduled backups of a server are, for the module kube_schedule_state. */
export const k3sScheduleSource = pure(
  ({
    datastore,
    data_dir: data,
    settings,
    unit,
  }: Pick<Installation, 'datastore' | 'data_dir' | 'settings' | 'unit'>) => {
    if (datastore === 'sqlite') return { prefix: `${data}/server/tsplay/scheduled-` }
    const directory = settings['etcd-snapshot-dir'] ?? `${data}/server/db/snapshots`
    return { prefix: `${directory}/${settings['etcd-snapshot-name'] ?? 'etcd-snapshot'}-`, unit }
  },
)
