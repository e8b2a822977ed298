import { expect, it } from 'vitest'
import { findModule } from '../../../runner/modules/registry.js'

const filesystem = findModule('filesystem')!

it.each([
  [{ state: 'absent' }, 'ext4', 'delete'],
  [{ fstype: 'xfs', force: true }, 'ext4', 'delete'],
  [{ fstype: 'xfs' }, undefined, 'create'],
])('filesystem with %j on %s has the action %s', (args, type, action) => {
  const state = { signature: { type, text: '' }, canCreate: true }
  const [change] = filesystem.diff(filesystem.args.parse({ dev: '/dev/sdb1', ...args }), state)!.summary
  expect(change).toMatchObject({ action })
  expect(Object.hasOwn(Object(change), 'loss')).toBe(action === 'delete')
})
