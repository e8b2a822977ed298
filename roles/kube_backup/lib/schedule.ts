import { bool, type Problem, wrongSetting } from 'tsplay/kit'
import type { Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type Interval, intervalRule, parseInterval } from './interval.js'

const isSet = (value: unknown): boolean => (value ?? null) !== null

/**
 * Checks `cluster_backup_interval` and `cluster_backup_retention`.
 * @param own the user's settings of k3s, or the `kubeadm_backup_` variables
 */
export function scheduleProblems(interval: unknown, retention: unknown, own: Settings): Problem[] {
  const ofInterval = (cause: string, remedy: string) =>
    wrongSetting('cluster_backup_interval', `'cluster_backup_interval' ${cause}`, remedy)
  const ofRetention = (cause: string, remedy: string) =>
    wrongSetting('cluster_backup_retention', `'cluster_backup_retention' ${cause}`, remedy)
  if (!isSet(interval))
    return isSet(retention) ? [ofRetention('needs an interval', 'Also set cluster_backup_interval: 6h')] : []
  const parsed = parseInterval(interval)
  if (!parsed) return [ofInterval(intervalRule, 'Choose such an interval')]
  if (Number(retention) < 0) return [ofRetention('must not be negative', 'To keep all backups, set 0')]
  if (own['datastore-endpoint'])
    return [ofInterval('cannot back up an external database', 'Remove it, and use the tools of the database')]
  const differing = (wanted: Settings): string[] =>
    Object.keys(wanted).filter(
      (name) => isSet(wanted[name]) && isSet(own[name]) && String(own[name]) !== String(wanted[name]),
    )
  const schedules = [
    ...differing({ 'etcd-snapshot-schedule-cron': parsed.cron, kubeadm_backup_schedule: parsed.calendar }),
    ...(bool.safeParse(own['etcd-disable-snapshots']).data ? ['etcd-disable-snapshots'] : []),
  ]
  const retentions = differing({ 'etcd-snapshot-retention': retention, kubeadm_backup_retention: retention })
  return [
    ...schedules.map((name) => ofInterval(`conflicts with ${name}`, 'Remove one of them')),
    ...retentions.map((name) => ofRetention(`conflicts with ${name}`, 'Remove one of them')),
  ]
}

/** The scheduled backups of one server. Times are in seconds since 1970, by its clock. */
export interface ScheduleState {
  readonly now: number
  readonly newest: number | null
  /** Since when the timer, or k3s, runs. */
  readonly since: number | null
  readonly hasFailed: boolean
  /** Why `cluster_backup_command`, or the upload to S3, has failed. */
  readonly copyFailure?: string | undefined
  /** Whether daylight saving time has begun or ended since the newest backup. */
  readonly hasShifted?: boolean
}

/** The time that a backup may take. */
const graceSeconds = 600

/** @param unit the scheduler: the timer, or the service of k3s */
export function scheduleFailure(
  { now, newest, since, hasFailed, hasShifted, copyFailure }: ScheduleState,
  interval: Interval | null,
  unit: string,
): string | null {
  const log = `see journalctl -u ${unit.replace('.timer', '')}`
  if (hasFailed) return `the last scheduled backup has failed: ${log}`
  if (copyFailure) return `the last scheduled backup is only on this server, because ${copyFailure}`
  if (interval === null) return null
  if (since === null && unit.endsWith('.timer'))
    return `${unit} does not run, so no backup is taken: apply the inventory`
  // A server that is off at the scheduled time misses its backup, so a later start does not count as one.
  const last = newest ?? since
  const hasJustStarted = since !== null && now - since <= graceSeconds
  return last !== null &&
    !hasJustStarted &&
    now - last > interval.seconds + graceSeconds + (hasShifted ? 3600 : 0)
    ? `a scheduled backup is overdue: ${log}`
    : null
}
