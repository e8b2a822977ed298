import { describe, expect, it } from 'vitest'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import type { Change } from '../../../../roles/lib/state/request.js'
import { asMessages } from '../../../support/problems.js'
import { cluster, type Given, type Host, plan, restart, volumeOn } from './clusters.js'

const inTurn = ({ spec, state }: Given, ...changes: Change[]) =>
  planOf(spec, state, { phases: changes.map((change) => ({ name: 'own', changes: [change] })) })
const leave = (host: string): Change => ({ action: 'leave', host, node: host })
const start = (host: string): Change => ({ action: 'start', host })
const stopped = (name: string): Host => ({ name, is: 'stopped' })

describe('a reset', () => {
  const reset = (hosts: string[], foreign: string[], force = false) =>
    plan(
      cluster(['s1', 'a1']),
      { action: 'wipe', exempt: 'a reset' },
      { hosts, force, reset: { foreign, externalDatabase: false } },
    )

  it('of all hosts is allowed', () => {
    expect(reset(['s1', 'a1'], [])).toMatchObject({ problems: [], warnings: [] })
  })

  it.each([
    [['s1'], [], 'destroys the datastore of the nodes that --limit excludes: a1'],
    [['a1'], [], 'a1: still a node of the remaining cluster'],
    [['s1', 'a1'], ['a1'], 'a1: a node of another cluster'],
  ])('of %j with the foreign hosts %j needs force', (hosts, foreign, cause) => {
    const named = [expect.stringContaining(cause)]
    const { problems, reasons } = reset(hosts, foreign)
    expect([problems, asMessages(reasons)]).toEqual([named, named])
    expect(reset(hosts, foreign, true)).toMatchObject({ problems: [], warnings: named })
  })
})

describe('two of five servers are stopped', () => {
  const given = cluster(['s1', 's2', 's3', stopped('s4'), stopped('s5')])

  it.each<[string, Change[], string | null]>([
    ['both start', [start('s4'), start('s5')], null],
    ['one starts, and one leaves', [start('s4'), leave('s5')], null],
    ['only one starts', [start('s4')], 's5'],
    ['only one leaves', [leave('s4')], 's5'],
    ['one is only configured', [start('s4'), { action: 'configure', host: 's5' }], 's5'],
  ])('and before the restart of a third, %s', (_title, earlier, needed) => {
    const { problems } = inTurn(given, ...earlier, { ...restart, host: 's1' })
    expect(problems.flatMap((text) => /etcd also needs (.*), which/.exec(text)?.[1] ?? [])).toEqual(
      needed ? [needed] : [],
    )
  })

  it('and the removal of one needs force', () => {
    const problems = (force: boolean) => plan(given, { action: 'leave' }, { hosts: ['s4'], force }).problems
    expect([problems(false), problems(true)]).toEqual([[expect.stringContaining('not working: s5')], []])
  })
})

it('the plan reads the volumes if one node leaves and another is replaced', () => {
  const { spec, state } = cluster(['s1', 'a1', { name: 'a2', is: 'new', node: { silent: true } }])
  const unread = { spec, state: { ...state, volumes: undefined } }
  expect(inTurn(unread, leave('a1'), { action: 'join', host: 'a2' }).needs).toEqual(['volumes'])
})

it.each([true, false])('a zonal disk outlives its last node only if nodes will join: %s', (beforeJoins) => {
  const given = cluster(['s1', 'a1'], { volumes: [{ ...volumeOn('a1'), kind: 'zone' }] })
  expect(plan(given, { action: 'leave' }, { hosts: ['a1'], beforeJoins }).problems).toHaveLength(
    beforeJoins ? 0 : 1,
  )
})

it('the plan shows the warning of a change', () => {
  const warning = 'it cannot be undone'
  expect(plan(cluster(['s1']), { action: 'configure', warning })).toMatchObject({
    warnings: [warning],
    risks: [warning],
  })
})

it.each([true, false])('the plan tells whether the API responds, and whether it converges: %s', (is) => {
  const given = cluster([is ? 's1' : stopped('s1')])
  expect(plan(given, { action: 'none' }, { converges: is })).toMatchObject({ answers: is, converges: is })
})

describe('a host that differs from the inventory', () => {
  const exempt = 'it has its own rule'

  it.each<[Omit<Change, 'host'>, boolean]>([
    [{ action: 'wipe' }, true],
    [{ action: 'wipe', exempt }, false],
    [{ action: 'leave' }, false],
  ])('by its cluster refuses %j: %s', (change, isRefused) => {
    const given = cluster(['s1', { name: 'a1', state: { foreign: 'a1 has another CA' } }])
    expect(plan(given, change, { hosts: ['a1'] }).problems).toEqual(
      isRefused ? [expect.stringContaining('another CA')] : [],
    )
  })

  it.each<[Omit<Change, 'host'>, boolean, boolean]>([
    [{ action: 'configure' }, true, true],
    [{ action: 'leave' }, true, false],
    [{ action: 'wipe' }, true, false],
    [restart, false, true],
    [{ ...restart, exempt }, false, false],
    [{ action: 'configure' }, false, false],
    [{ action: 'leave', stops: 'pods' }, false, false],
  ])('by its role refuses %j with converges %s: %s', (change, converges, isRefused) => {
    const given = cluster(['s1', { name: 'a1', state: { role: 'server' } }])
    expect(plan(given, change, { hosts: ['a1'], converges }).problems).toEqual(
      isRefused ? [expect.stringContaining('cannot become an agent')] : [],
    )
  })
})

it('a restore may start the servers that an unfinished one has stopped', () => {
  const given = cluster([{ name: 's1', state: { restoring: true } }, stopped('s2')])
  expect(inTurn(given, { action: 'restore', host: 's1' }, start('s2')).problems).toEqual([])
})

it.each<[string, Host, Change['action']]>([
  ['the node itself joins again', stopped('a1'), 'join'],
  ['an empty host with its name does not join', { name: 'a1', is: 'new', node: {} }, 'none'],
])('the volume of a node is not lost if %s', (_title, host, action) => {
  const given = cluster(['s1', host], { volumes: [volumeOn('a1')] })
  expect(inTurn(given, { action, host: 'a1' })).toMatchObject({ problems: [], risks: [] })
})

it('a removal is no risk to a shared volume, or to replicas on other nodes', () => {
  const volumes = [{ ...volumeOn(), kind: 'shared' } as const, volumeOn('s1', 'a2')]
  expect(inTurn(cluster(['s1', 'a1', 'a2'], { volumes }), leave('a1')).risks).toEqual([])
})

it('the plan knows the node of each host', () => {
  const given = cluster(['s1', { name: 'a1', state: { node: 'red' }, node: { name: 'red' } }])
  expect(plan(given, { action: 'none' }).names).toEqual({ s1: 's1', a1: 'red' })
})
