import { expect, it } from 'vitest'
import { nextMove } from '../../../../roles/lib/applications/order.js'
import { allowsSecondPod } from '../../../../roles/lib/applications/packaged.js'
import { now, webOf } from './pods.js'

/** Returns the next move while the nodes `a` and `b` are drained. */
function move(kind: string, before: string[], current = before, { isDoubled = false, isEarly = true } = {}) {
  const workload = (pods: string[], more = 0) =>
    webOf(kind, before.length + more, pods)
      .values()
      .next().value!
  const { evict, waits } = nextMove(workload(current, Number(isDoubled)), {
    ...{ before: workload(before), batch: ['a', 'b'], isTaken: () => true },
    ...{ isDoubled, isEarly, now },
  })
  return [...evict.map(({ metadata }) => `evict ${metadata.name}`), waits ? 'wait' : 'drain'].join(', ')
}

it.each([
  ['all replicas on one node', ['1@a', '2@a', '3@a'], undefined, 'evict 2, evict 3, wait'],
  ['all replicas on one batch', ['1@b', '2@a'], undefined, 'evict 2, wait'],
  ['a replica elsewhere', ['1@a', '2@c'], undefined, 'drain'],
  ['a single replica', ['1@a'], undefined, 'drain'],
  ['a replacement that is not created yet', ['1@a', '2@a'], ['1@a', '2@a ending'], 'wait'],
  ['a starting replacement', ['1@a', '2@a'], ['1@a', '3@c starting'], 'wait'],
  ['a crashing replacement', ['1@a', '2@a'], ['1@a', '3@c crashing'], 'wait'],
  ['a ready replacement', ['1@a', '2@a'], ['1@a', '3@c'], 'drain'],
  ['a replacement without a node', ['1@a', '2@a'], ['1@a', '3@ unplaced'], 'drain'],
  ['a replacement that tolerates the cordon', ['1@a', '2@a'], ['1@a', '3@a'], 'drain'],
  ['a replica that was broken before', ['1@a', '2@c crashing'], undefined, 'drain'],
  ['a broken replica that has moved', ['1@a', '2@b crashing'], ['1@a', '3@c starting'], 'drain'],
])('a Deployment with %s', (_name, before, current, expected) => {
  expect(move('Deployment', before, current)).toBe(expected)
})

it.each([
  [['0@a', '1@a', '2@c'], 'evict 1, wait'],
  [['0@a', '1@a ending', '2@c'], 'wait'],
  [['0@a', "1'@c starting", '2@c'], 'wait'],
  [['0@a', "1'@c", '2@c'], 'drain'],
  [['0@a', "1'@ unplaced", '2@c'], 'drain'],
])('a StatefulSet moves one pod at a time: %j', (current, expected) => {
  expect(move('StatefulSet', ['0@a', '1@a', '2@c'], current)).toBe(expected)
})

it('waits only briefly for an operator that creates no replacement', () => {
  const [before, current] = [['1@a', '2@a'], ['1@a']]
  expect(move('Database', before, current)).toBe('wait')
  expect(move('Database', before, current, { isEarly: false })).toBe('drain')
})

it('keeps a doubled pod until the second one is ready', () => {
  const after = (current: string[]) => move('Deployment', ['1@a'], current, { isDoubled: true })
  expect([after(['1@a']), after(['1@a', '2@c starting']), after(['1@a', '2@c'])]).toEqual([
    'wait',
    'wait',
    'drain',
  ])
})

it.each([
  [{ volumes: [{ emptyDir: {} }], containers: [{ args: ['--ping=true'] }] }, true],
  [{ volumes: [{ persistentVolumeClaim: { claimName: 'traefik' } }] }, false],
  [{ containers: [{ args: ['--certificatesresolvers.le.acme.storage=/data/acme.json'] }] }, false],
  [{ containers: [{ env: [{ name: 'TRAEFIK_CERTIFICATESRESOLVERS_LE_ACME_EMAIL' }] }] }, false],
])('a second pod with %j is safe: %s', (spec, isSafe) => {
  expect(
    allowsSecondPod({ kind: 'Deployment', metadata: { name: 'traefik' }, spec: { template: { spec } } }),
  ).toBe(isSafe)
})
