import { expect, it } from 'vitest'
import { expiredBackups } from '../../../../roles/kube_cluster/lib/backups.js'

const backupName = (day: number) => `2026-03-0${day}T040000Z`

it.each([
  ['the oldest ones beyond the limit', [1, 2, 3, 4].map(backupName), 4, 2, [2, 1].map(backupName)],
  ['none if there are fewer than the limit', [1, 2].map(backupName), 2, 7, []],
  ['none if keep is 0', [1, 2].map(backupName), 2, 0, []],
  [
    'never the new backup, even if the clock of its server is behind',
    [1, 2, 3].map(backupName),
    1,
    1,
    [3, 2].map(backupName),
  ],
  [
    'the earlier of two backups made in the same second',
    [backupName(1), backupName(2), `${backupName(2)}-2`],
    3,
    2,
    [backupName(2), backupName(1)],
  ],
  [
    'never a backup with a custom name',
    ['before-upgrade', 'zz', ...[1, 2].map(backupName)],
    2,
    1,
    [backupName(1)],
  ],
])('selects backups to delete: %s', (_, names, newest, keep, expired) => {
  expect(expiredBackups({ names, newest: backupName(newest), keep })).toEqual(expired)
})
