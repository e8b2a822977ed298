import { bool, type Problem, wrongSetting } from 'tsplay/kit'
import type { Settings, Text } from '../cluster/types.js'
import { type Interval, intervalRule, isOff, parseInterval } from './interval.js'

const isSet = (value: unknown): boolean => (value ?? null) !== null

/** The user's settings for the timer of a server. */
export interface TimerSettings {
  readonly interval?: unknown
  readonly retention?: unknown
  readonly command?: unknown
  /** `kubeadm_backup_schedule` */
  readonly calendar?: Text | undefined
}

export interface Schedule {
  /** The calendar event of systemd, or null for no timer. */
  readonly calendar: Text
  readonly interval: Text
  /** Whether the user has not asked for backups. They then spare the disk, delete only each other, and need no fit host. */
  readonly isDefault: boolean
}

/** As often as k3s takes snapshots of etcd. */
const defaultInterval = '12h'

/** Returns the schedule of a server with SQLite or kubeadm. */
export function scheduleOf({ interval, retention, command, calendar }: TimerSettings): Schedule {
  if (isOff(interval)) return { calendar: null, interval: null, isDefault: false }
  const text = isSet(interval) ? String(interval) : isSet(calendar) ? null : defaultInterval
  return {
    calendar: calendar ?? parseInterval(text)?.calendar ?? null,
    interval: text,
    isDefault: ![interval, retention, command || null, calendar].some(isSet),
  }
}

/**
 * Checks `cluster_backup_interval` and `cluster_backup_retention`.
 * @param own the user's settings of k3s, or the `kubeadm_backup_` variables
 */
export function scheduleProblems(interval: unknown, retention: unknown, own: Settings): Problem[] {
  const about = (name: string) => (cause: string, remedy: string) =>
    wrongSetting(name, `'${name}' ${cause}`, remedy)
  const [ofInterval, ofRetention] = [about('cluster_backup_interval'), about('cluster_backup_retention')]
  const conflicts = (problem: typeof ofInterval, names: readonly string[]): Problem[] =>
    names.map((name) => problem(`conflicts with ${name}`, 'Remove one of them'))
  if (isOff(interval))
    return conflicts(ofInterval, [
      ...['etcd-snapshot-schedule-cron', 'kubeadm_backup_schedule'].filter((name) => isSet(own[name])),
      ...(isSet(retention) ? ['cluster_backup_retention'] : []),
    ])
  if (!isSet(interval) && !isSet(retention)) return []
  const parsed = parseInterval(interval)
  if (isSet(interval) && !parsed) return [ofInterval(intervalRule, 'Choose such an interval')]
  if (Number(retention) < 0) return [ofRetention('must not be negative', 'To keep all backups, set 0')]
  const ofGiven = parsed ? ofInterval : ofRetention
  if (own['datastore-endpoint'])
    return [ofGiven('cannot back up an external database', 'Remove it, and use the tools of the database')]
  const differing = (wanted: Settings): string[] =>
    Object.keys(wanted).filter(
      (name) => isSet(wanted[name]) && isSet(own[name]) && String(own[name]) !== String(wanted[name]),
    )
  return [
    ...conflicts(ofGiven, [
      ...differing({
        'etcd-snapshot-schedule-cron': parsed?.cron,
        kubeadm_backup_schedule: parsed?.calendar,
      }),
      ...(bool.safeParse(own['etcd-disable-snapshots']).data ? ['etcd-disable-snapshots'] : []),
    ]),
    ...conflicts(
      ofRetention,
      differing({ 'etcd-snapshot-retention': retention, kubeadm_backup_retention: retention }),
    ),
  ]
}

/** The scheduled backups of one server. Times are in seconds since 1970, by its clock. */
export interface ScheduleState {
  readonly now: number
  readonly newest: number | null
  /** Since when the timer, or k3s, runs. */
  readonly since: number | null
  readonly hasFailed: boolean
  /** Whether it has failed for lack of free space. */
  readonly lacksSpace?: boolean
  /** Why `cluster_backup_command`, or the upload to S3, has failed. */
  readonly copyFailure?: string | undefined
  /** Whether daylight saving time has begun or ended since the newest backup. */
  readonly hasShifted?: boolean
}

/** The time that a backup may take. */
const graceSeconds = 600

/** @param unit the scheduler: the timer, or the service of k3s */
export function scheduleFailure(
  { now, newest, since, hasFailed, lacksSpace, hasShifted, copyFailure }: ScheduleState,
  interval: Interval | null,
  unit: string,
): string | null {
  const log = `see journalctl -u ${unit.replace('.timer', '')}`
  if (lacksSpace) return `the last scheduled backup was skipped, because the disk is too full: ${log}`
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
