import { expect, it } from 'vitest'
import { lagOf } from '../../../../roles/lib/applications/control-plane.js'

const now = 1_800_000_000
const ago = (seconds: number) => new Date((now - seconds) * 1000).toISOString()
const lease = (acquired: number, renewed: number) => ({
  kind: 'Lease' as const,
  metadata: { name: 'kube-controller-manager' },
  spec: { acquireTime: ago(acquired), renewTime: ago(renewed) },
})

it.each([
  ['a leader that works', lease(900, 2), 0, []],
  ['no election', undefined, now - 900, []],
  ['the Lease of a leader that has stopped', lease(900, 70), 0, ['the controller manager']],
  ['a leader that has just begun', lease(1, 1), 0, ['the controller manager']],
  ['the Lease of an election that was turned off', lease(9000, 7000), 0, []],
  ['the restart of the only API server', undefined, now - 50, ['the nodes to connect to the API again']],
])('knows what delays the endpoints, with %s', (_, lease, started, lag) => {
  expect(lagOf({ now, lease, started })).toEqual(lag)
})
