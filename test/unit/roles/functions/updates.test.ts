import { expect, it } from 'vitest'
import { kubePendingUpdates } from '../../../../roles/kube_reboot/functions/updates.js'

it('lists pending and held-back updates', () => {
  expect(kubePendingUpdates(['any curl 8.1', 'any runc 1.3', 'update curl 8.1'], '', false)).toEqual({
    names: ['curl'],
    reason: '',
    report: ['updates: curl 8.1', 'held back: runc 1.3'],
    due: true,
  })
})

it.each([
  ['', false, false],
  ['a kernel was installed after the boot', false, true],
  ['', true, true],
])(
  'without updates, a node is due only if it needs a reboot (%j) or was interrupted (%s)',
  (reason, isUnfinished, due) => {
    expect(kubePendingUpdates(['any runc 1.3'], reason, isUnfinished).due).toBe(due)
  },
)
