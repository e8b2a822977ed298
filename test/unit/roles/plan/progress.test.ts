import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { uidOf } from '../../../../roles/lib/objects/kinds.js'
import { entriesOf } from '../../../../roles/lib/objects/plan/ownership.js'
import type { Plan } from '../../../../roles/lib/objects/plan/plan.js'
import { confirmedDeletions, droppedIn, interimEntries } from '../../../../roles/lib/objects/plan/progress.js'
import type { Deletion } from '../../../../roles/lib/objects/plan/removal/decide.js'
import { lineOf } from '../../../../roles/lib/objects/state/record.js'
import { chart, claim, live, map, plan, release, situationOf } from './situations.js'

describe('after the writes, a run', () => {
  const of = (object: KubeObject, more: Partial<Deletion> = {}): Deletion => ({
    live: object,
    losses: [],
    ...more,
  })
  const absent = of(claim, { isExplicit: true })
  const instance = of(live('lab.example/v1 Disk shop/a'), { operator: 'chart shop/db' })
  const recreated = live(lineOf(map), {}, { uid: 'another' })

  it.each<[string, Deletion[], Deletion[], KubeObject[]]>([
    ['deletes what the plan lists', [of(map)], [of(map), of(claim)], [map]],
    ['keeps what is no longer due', [of(map)], [], []],
    ['keeps an object that was created again', [of(map)], [of(recreated)], []],
    ['keeps an absent object that the plan lacks', [], [absent], []],
    [
      'deletes with the listed losses',
      [of(chart, { losses: ['a', 'b'] })],
      [of(chart, { losses: ['a'] })],
      [chart],
    ],
    [
      'keeps an object with a further loss',
      [of(chart, { losses: ['a'] })],
      [of(chart, { losses: ['a', 'b'] })],
      [],
    ],
    [
      'deletes an operator with its objects',
      [instance, of(chart)],
      [instance, of(chart)],
      [instance.live, chart],
    ],
    ['keeps an operator for a new object', [of(chart), absent], [instance, of(chart), absent], [claim]],
  ])('%s', (_title, deleted: readonly Deletion[], due, expected) => {
    expect(confirmedDeletions({ deleted } as Plan, due, true)).toEqual(expected)
  })

  it('deletes only absent objects while a chart is not installed', () => {
    const deleted: readonly Deletion[] = [of(map), absent]
    expect(confirmedDeletions({ deleted } as Plan, deleted, false)).toEqual([claim])
  })
})

describe('the record during a run', () => {
  const kept = live(
    'v1 PersistentVolumeClaim shop/kept',
    {},
    { annotations: { 'helm.sh/resource-policy': 'keep' } },
  )
  const others = [chart, release(claim, kept, map), claim, kept, map]
  const interim = (ours: KubeObject[], more: Partial<Plan>) => {
    const situation = situationOf(ours, others, [chart, map])
    const planned = { ...plan([], []), entries: entriesOf(situation), ...more }
    return interimEntries(situation.cluster, planned).map((entry) => [
      entry.object.metadata.name,
      entry.ours,
      entry.uid,
    ])
  }
  const found = ['web', false, uidOf(map)]
  const protects = [claim, kept, map]

  it('claims the protected objects of our chart, except kept and found ones', () => {
    expect(interim([chart], { protects })).toEqual([
      ['db', true, uidOf(chart)],
      found,
      ['data', true, uidOf(claim)],
    ])
  })

  it('claims no object of a found chart', () => {
    expect(interim([], { protects })).toEqual([['db', false, uidOf(chart)], found])
  })

  it('has no UID for a chart that is installed again', () => {
    expect(interim([chart], { replaced: [{ live: chart, losses: [] }] })).toEqual([
      ['db', true, undefined],
      found,
    ])
  })
})

it('the dropped objects are ours, and are neither charts nor absent', () => {
  const secret = live('v1 Secret shop/key')
  const sources = [{ label: '', namespace: 'shop', state: 'absent', objects: [secret] }]
  expect(droppedIn(situationOf([map, claim, chart], [secret], [], { sources }))).toEqual([map, claim])
})
