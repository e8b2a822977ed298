import { expect, it } from 'vitest'
import { approvalProblems, objectProblems } from '../../../../roles/lib/plan/rules/approval.js'
import type { Extras } from '../../../../roles/lib/plan/summary.js'
import type { Turn } from '../../../../roles/lib/plan/turns.js'

const turn = (action: Turn['action'], stops: Turn['stops'] = null) =>
  ({ action, stops, host: 'host-1', node: 'node-1' }) as Turn

it.each<[string, Turn, string, string[], boolean]>([
  ['a removal of the node', turn('leave'), 'leave', ['node-2', 'node-1'], true],
  ['a removal of another node', turn('leave'), 'leave', ['node-2'], false],
  ['a removal of a node with the name of its host', turn('leave'), 'leave', ['host-1'], false],
  ['a restart, for a removal', turn('leave'), 'restart', ['node-1', 'host-1'], false],
  ['a wipe of the host', turn('wipe'), 'wipe', ['host-1'], true],
  ['a wipe of a host with the name of its node', turn('wipe'), 'wipe', ['node-1'], false],
  ['a removal, for a wipe', turn('wipe'), 'leave', ['node-1', 'host-1'], false],
  ['a reboot, for a restart', turn('restart', 'service'), 'reboot', ['host-1'], true],
  ['a snapshot, for a restart', turn('restart', 'service'), 'snapshot', ['host-1'], false],
  ['nothing, for a step without downtime', turn('join'), 'restart', [], true],
  ['nothing, for no step', turn('none', 'service'), 'restart', [], true],
])('the user has approved %s', (_title, planned, action, nodes, isAllowed) => {
  const problems = approvalProblems({ phases: [], approved: [{ action, nodes }] }, [
    { phase: 'own', turns: [planned] },
  ])
  expect(problems).toHaveLength(isAllowed ? 0 : 1)
})

const shown = (action: string, ...names: string[]) =>
  ({ objects: names.map((name) => ({ action, name })) }) as unknown as Extras

it.each<[string, (Extras | undefined)[], boolean]>([
  ['its deletion', [undefined, {} as Extras, shown('delete', 'Secret shop/b', 'Secret shop/a')], true],
  ['nothing', [], false],
  ['only its change', [shown('update', 'Secret shop/a')], false],
  ['the deletion of another', [shown('delete', 'Secret shop/b')], false],
])('an object would be deleted, and the user has approved %s', (_title, approved, isAllowed) => {
  expect(objectProblems(approved, ['Secret shop/a'], 'digest')).toEqual(
    isAllowed ? [] : [expect.stringContaining('lacks (delete Secret shop/a)')],
  )
})

it('an approval holds only for the manifests that the plan has read', () => {
  const approved = [undefined, { inputs: 'digest' } as Extras]
  expect(objectProblems(approved, [], 'digest')).toEqual([])
  expect(objectProblems(approved, [], 'another')).toEqual([expect.stringContaining('a manifest has changed')])
})
