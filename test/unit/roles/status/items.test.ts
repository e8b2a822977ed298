import { expect, it } from 'vitest'
import { nodeOf } from '../../../../roles/lib/status/items.js'

it.each([
  ['its status', {}, ['10.0.0.1']],
  ['k3s, while its status lags', { 'k3s.io/internal-ip': '10.0.0.2,fd00::2' }, ['10.0.0.2', 'fd00::2']],
])('takes the addresses of a node from %s', (_, annotations, expected) => {
  const status = { addresses: [{ type: 'InternalIP', address: '10.0.0.1' }] }
  expect(nodeOf({ kind: 'Node', metadata: { name: 'a', annotations }, status }, {}).internal).toEqual(
    expected,
  )
})
