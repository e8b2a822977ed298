import { expect, it } from 'vitest'
import { uncheckedLabel } from '../../../../roles/lib/cluster/marks.js'
import { type CheckRequest, labelOf, openChecks } from '../../../../roles/lib/plan/checks.js'
import { cluster, type Host, plan, restart } from './clusters.js'

function checksOf(
  node: (Host['node'] & {}) | null,
  request: Partial<CheckRequest> = {},
  server: Host = { name: 's1' },
) {
  const { spec, state } = cluster([server, { name: 'a1', node }])
  return openChecks(spec, state, {
    checks: ['ready', 'dns', 'network'],
    hosts: ['s1', 'a1'],
    due: [],
    checksNetwork: true,
    ...request,
  }).a1
}
const labelled = (label: string) => ({ labels: { [label]: 'true' } })

it.each([
  [uncheckedLabel, 'pod network'],
  [labelOf('network'), 'pod network'],
  [labelOf('ready'), 'readiness'],
  [labelOf('dns'), 'CoreDNS'],
])('plans a check for the label %s', (label, subject) => {
  expect(checksOf(labelled(label))?.note).toBe(`unfinished: ${subject}`)
})

it('plans no check that the run would not make', () => {
  expect(checksOf(labelled(uncheckedLabel), { checksNetwork: false })).toBeUndefined()
  expect(checksOf(labelled(uncheckedLabel), { hosts: ['s1'] })).toBeUndefined()
  expect(checksOf(labelled(uncheckedLabel), {}, { name: 's1', is: 'stopped' })).toBeUndefined()
  expect(checksOf(labelled(labelOf('dns')), { checks: ['ready', 'network'] })).toBeUndefined()
})

it('records the checks that a new node has yet to pass', () => {
  expect(checksOf(null, { due: ['a1'] })).toMatchObject({ note: null, added: ['ready', 'dns', 'network'] })
  expect(checksOf({}, { due: ['a1'], checksNetwork: false })?.added).toEqual(['dns'])
})

it('only warns of a node that has become NotReady, unless it restarts', () => {
  const given = cluster(['s1', { name: 'a1', node: { ready: false } }])
  expect(checksOf({ ready: false })).toBeUndefined()
  expect(plan(given, { action: 'none' }, { converges: true })).toMatchObject({
    problems: [],
    warnings: [expect.stringContaining('a1 is NotReady')],
  })
  expect(plan(given, restart, { converges: true }).warnings).toEqual([])
})

it('an approved check does not approve a restart', () => {
  const approved = [{ action: 'check', nodes: ['a1'] }]
  expect(plan(cluster(['s1', 'a1']), restart, { hosts: ['a1'], approved }).problems).toHaveLength(1)
})
