import { pure } from 'tsplay'
import { isOff, parseInterval } from 'tsplay/roles/lib/backup/interval.js'
import { scheduleOf, type TimerSettings } from 'tsplay/roles/lib/backup/schedule.js'
import { snapshotSettingProblems } from 'tsplay/roles/lib/backup/snapshot-settings.js'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'

/** Returns the settings with which k3s itself takes the scheduled backups of etcd. Without a retention, its own applies. */
export const k3sSnapshotSettings = pure((interval: unknown, retention: unknown): Settings => {
  if (isOff(interval)) return { 'etcd-disable-snapshots': true }
  const cron = parseInterval(interval)?.cron
  return {
    ...(cron !== undefined && { 'etcd-snapshot-schedule-cron': cron }),
    ...((retention ?? null) !== null && { 'etcd-snapshot-retention': Number(retention) }),
  }
})

/** Returns the arguments of the module kube_schedule_state for a server. */
export const k3sScheduleSource = pure(
  (
    {
      datastore,
      data_dir: data,
      settings,
      unit,
    }: Pick<Installation, 'datastore' | 'data_dir' | 'settings' | 'unit'>,
    given: TimerSettings,
  ) => {
    const { interval, isDefault } = scheduleOf(given)
    const needs = 'systemd, and sqlite3 or Python'
    if (datastore === 'sqlite')
      return { prefix: `${data}/server/tsplay/scheduled-`, interval, is_default: isDefault, needs }
    const directory = settings['etcd-snapshot-dir'] ?? `${data}/server/db/snapshots`
    return {
      prefix: `${directory}/${settings['etcd-snapshot-name'] ?? 'etcd-snapshot'}-`,
      unit,
      interval: given.interval ? interval : null,
    }
  },
)

export const k3sSnapshotSettingProblems = pure(snapshotSettingProblems)
