import { expect, it } from 'vitest'
import { k3sSnapshotSettings } from '../../../../roles/k3s_cluster/functions/snapshots.js'
import { parseInterval } from '../../../../roles/lib/backup/interval.js'
import { scheduleFailure, scheduleOf } from '../../../../roles/lib/backup/schedule.js'
import { cluster, findings } from './findings.js'

it.each([
  ['15m', '*/15 * * * *', '*:00/15'],
  ['60m', '0 */1 * * *', '00/1:00'],
  ['6H', '0 */6 * * *', '00/6:00'],
  ['24h', '0 0 * * *', 'daily'],
  ['daily', '0 0 * * *', 'daily'],
  ['1w', '0 0 * * 1', 'weekly'],
  ['30min', '*/30 * * * *', '*:00/30'],
  ['7d', '0 0 * * 1', 'weekly'],
])('schedules %s', (text, cron, calendar) => expect(parseInterval(text)).toMatchObject({ cron, calendar }))

it.each(['0m', '0h', '7m', '90m', '5h', '2d', 6, '1M', '6 M', '1month', '30ms', '2w', '', null])(
  'refuses the interval %j',
  (text) => {
    expect(parseInterval(text)).toBeNull()
  },
)

it('gives k3s no setting that the user has not asked for', () => {
  expect(k3sSnapshotSettings(undefined, undefined)).toEqual({})
  expect(k3sSnapshotSettings('1d', undefined)).toEqual({ 'etcd-snapshot-schedule-cron': '0 0 * * *' })
  expect(k3sSnapshotSettings('1d', 0)).toMatchObject({ 'etcd-snapshot-retention': 0 })
  expect(k3sSnapshotSettings(undefined, 9)).toEqual({ 'etcd-snapshot-retention': 9 })
  expect(k3sSnapshotSettings(false, undefined)).toEqual({ 'etcd-disable-snapshots': true })
})

it.each([
  [{}, '00/12:00', true],
  [{ command: '' }, '00/12:00', true],
  [{ retention: 0 }, '00/12:00', false],
  [{ command: 'restic' }, '00/12:00', false],
  [{ interval: '1d' }, 'daily', false],
  [{ calendar: 'Mon' }, 'Mon', false],
  [{ interval: 'off' }, null, false],
  [{ interval: false }, null, false],
])('gives the timer of %j the schedule %s', (settings, calendar, isDefault) => {
  expect(scheduleOf(settings)).toMatchObject({ calendar, isDefault })
})

it.each([
  [['cluster_backup_interval: off'], []],
  [['cluster_backup_interval: off', 'k3s_datastore_endpoint: postgres://db'], []],
  [['cluster_backup_retention: 3'], []],
  [
    ['server_config_yaml: { etcd-s3: true }', 'k3s_datastore_endpoint: postgres://db'],
    ['5 error: .*etcd-s3.*external'],
  ],
  [['cluster_backup_interval: off', 'cluster_backup_retention: 3'], ['5 error: .*conflicts']],
  [['cluster_backup_retention: 3', 'k3s_datastore_endpoint: postgres://db'], ['5 error: .*external']],
])('checks %j', (lines, expected) => {
  expect(findings(cluster(...lines))).toEqual(expected.map((text) => expect.stringMatching(text)))
})

it.each([
  [
    ['extra_server_args: --etcd-snapshot-retention 30 --etcd-disable-snapshots'],
    ['5 error: .*etcd-disable-snapshots', '6 error: .*etcd-snapshot-retention'],
  ],
  [
    ['distribution: kubeadm', 'kubeadm_backup_schedule: daily', 'kubeadm_backup_retention: 3'],
    ['5 error: .*kubeadm_backup_schedule'],
  ],
  [['k3s_datastore_endpoint: postgres://db'], ['5 error: .*external database']],
])('refuses a conflict with %j at its line', (lines, expected) => {
  expect(findings(cluster('cluster_backup_interval: 6h', 'cluster_backup_retention: 3', ...lines))).toEqual(
    expected.map((text) => expect.stringMatching(text)),
  )
})

it.each([
  [['cluster_backup_interval: off'], '5 error: .*never runs'],
  [['kubeadm_cluster_config: { etcd: { external: { endpoints: [a] } } }'], '5 error: .*external'],
  [
    ['cluster_backup_interval: 6h', 'cluster_backup_credentials: { "A;B": hunter2 }'],
    '7 error: .*names of environment',
  ],
  [['cluster_backup_interval: 6h', 'cluster_backup_command_timeout: 0'], '7 error: .*more than 0'],
])('refuses a command for the backups with %j', (lines, expected) => {
  expect(
    findings(cluster('cluster_backup_command: restic backup "$1"', ...lines, 'distribution: kubeadm')),
  ).toEqual([expect.stringMatching(expected)])
})

it.each([
  ['a recent backup', { newest: 9000 }, null],
  ['a timer that has just started', { since: 9000 }, null],
  ['an old backup', { newest: 2000 }, expect.stringContaining('overdue')],
  [
    'a backup that was missed before a boot',
    { newest: 2000, since: 9000 },
    expect.stringContaining('overdue'),
  ],
  ['the same, just after the boot', { newest: 2000, since: 9900 }, null],
  ['an hour of delay', { newest: 2700 }, expect.stringContaining('overdue')],
  ['the same, at the end of daylight saving time', { newest: 2700, hasShifted: true }, null],
  ['no backup', {}, expect.stringContaining('overdue')],
  ['a failure', { newest: 9000, hasFailed: true }, expect.stringContaining('has failed')],
  ['a full disk', { hasFailed: true, lacksSpace: true }, expect.stringContaining('too full')],
  ['a stopped timer', { newest: 9000, since: null }, expect.stringContaining('does not run')],
])('judges a schedule with %s', (_, state, problem) => {
  const usual = { now: 10_000, newest: null, since: 1000, hasFailed: false }
  expect(scheduleFailure({ ...usual, ...state }, parseInterval('1h'), 'tsplay-backup.timer')).toEqual(problem)
})
