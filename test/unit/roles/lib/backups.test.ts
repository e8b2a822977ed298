import { expect, it } from 'vitest'
import { expiredBackups } from '../../../../roles/kube_cluster/lib/backups.js'

const at = (day: number) => `2026-03-0${day}T040000Z`

it.each([
  ['the oldest ones beyond the limit', [1, 2, 3, 4].map(at), 4, 2, [2, 1].map(at)],
  ['none if there are fewer than the limit', [1, 2].map(at), 2, 7, []],
  ['none if keep is 0', [1, 2].map(at), 2, 0, []],
  [
    'never the new backup, even if the clock of its server is behind',
    [1, 2, 3].map(at),
    1,
    1,
    [3, 2].map(at),
  ],
  ['the earlier of two backups made in the same second', [at(1), at(2), `${at(2)}-2`], 3, 2, [at(2), at(1)]],
  ['never a backup with a custom name', ['before-upgrade', 'zz', ...[1, 2].map(at)], 2, 1, [at(1)]],
])('selects backups to delete: %s', (_, names, newest, keep, expired) => {
  expect(expiredBackups({ names, newest: at(newest), keep })).toEqual(expired)
})
