import { describe, expect, it } from 'vitest'
import { recordText } from '../../../../roles/lib/cluster/node-record.js'
import type { Halfway } from '../../../../roles/lib/cluster/types.js'
import {
  chooseMembers,
  emptyMembership,
  type Found,
  type MembershipRequest,
  requestProblem,
} from '../../../../roles/lib/membership/members.js'
import { resetRounds } from '../../../../roles/lib/membership/reset.js'
import { readSpares, spareConfigMap, withoutApi } from '../../../../roles/lib/membership/spares.js'
import { inventoryHosts } from '../../../../roles/lib/state/state.js'
import { readStored, readStoredFiles } from '../../../support/stored.js'
import { cluster } from './clusters.js'

const record = (host: string) =>
  recordText({ cluster: 'shop', login: { host, address: host, port: null, user: null, groups: [] } }, {}, [])

/** The pool has the nodes a1 and a2, and the empty host a3. `working` and `dead` have left the inventory. */
const { spec, state } = cluster([
  { name: 's1', node: { record: record('s1') } },
  'a1',
  'a2',
  { name: 'a3', is: 'new' },
  { name: 'working', node: { host: null, record: record('working') } },
  { name: 'dead', node: { host: null, ready: false, record: record('dead') } },
])
const agents = ['a1', 'a2', 'a3']
const request: MembershipRequest = {
  ...{
    removes: 'none',
    names: [],
    old: [],
    prune: false,
    limit: null,
    pool: null,
    replicas: null,
    sizes: [],
  },
  ...{ groups: { server: ['s1'], gpu: agents }, serverGroup: 'server', servers: ['s1'], agents },
  ...{ cluster: 'shop', release: null, externalDatabase: false },
}
const found = {
  ...{ nodes: state.nodes, answering: ['s1'], hosts: inventoryHosts(spec, state).slice(0, 4) },
  ...{ errors: {}, volumes: [], installed: {}, leaving: '', active: ['s1', ...agents], joined: false },
  ...{ spares: { hosts: [] }, untouched: ['a3'] },
}

it.each<[Partial<MembershipRequest>, object]>([
  [{ sizes: [['gpu', 1]] }, {}],
  [{ removes: 'named', names: ['a1'] }, { first: ['a1'] }],
  [{ removes: 'departed' }, {}],
  [
    { removes: 'departed', prune: true, sizes: [['gpu', 1]] },
    { first: ['node/dead'], last: ['a2'] },
  ],
  [{ removes: 'surplus' }, { join: ['a3'] }],
  [{ removes: 'surplus', limit: ['s1'] }, {}],
  [
    { removes: 'surplus', pool: 'gpu', replicas: 1 },
    { first: ['host/a2'], idle: ['a3'] },
  ],
  [
    { removes: 'surplus', sizes: [['gpu', 1]] },
    { first: ['host/a2'], idle: ['a3'] },
  ],
  [
    { removes: 'surplus', prune: true },
    { join: ['a3'], first: ['node/dead'], pruned: ['working'] },
  ],
  [
    { removes: 'surplus', groups: { server: ['s1'], old: ['a1', 'a2'], gpu: ['a3'] }, sizes: [['old', 1]] },
    { join: ['a3'], last: ['a2'] },
  ],
  [
    { removes: 'old', pool: 'gpu', replicas: 2, old: ['a1'] },
    { join: ['a3'], last: ['a1'] },
  ],
])('for %j, the changes are %j', (more, expected) => {
  expect(requestProblem({ ...request, ...more })).toBeUndefined()
  const choice = chooseMembers({ ...request, ...more }, found)
  if ('problem' in choice) throw new Error(String(choice.problem))
  const { join, first, last, pruned, idle } = { ...emptyMembership, ...choice.members }
  expect({ join, first, last, pruned, idle }).toEqual({
    join: [],
    first: [],
    last: [],
    pruned: [],
    idle: [],
    ...expected,
  })
})

it('removes no old node while a successor has not joined', () => {
  const replacing = { ...request, removes: 'old' as const, pool: 'gpu', replicas: 2, old: ['a1'] }
  expect(chooseMembers(replacing, { ...found, joined: true })).toMatchObject({
    problem: expect.stringContaining('have not joined, or have failed: a3'),
  })
})

it('removes a named node despite a wrong size of a pool', () => {
  const sizes = [['none', 1]] as const
  expect(requestProblem({ ...request, sizes })?.problem).toMatchObject({ code: 'wrong-setting' })
  expect(requestProblem({ ...request, sizes, removes: 'named' })).toBeUndefined()
})

function chosen(more: Partial<MembershipRequest>, other: Partial<Found> = {}) {
  const choice = chooseMembers({ ...request, ...more }, { ...found, ...other })
  return 'problem' in choice ? JSON.stringify(choice.problem) : { ...emptyMembership, ...choice.members }
}

const scaled = (replicas: number) => ({ removes: 'surplus', pool: 'gpu', replicas }) as const

it.each<[Partial<MembershipRequest>, string[], object]>([
  [{ sizes: [['gpu', 1]] }, [], { spare: ['a3'] }],
  [scaled(1), [], { record: ['a2', 'a3'] }],
  [scaled(2), ['a3'], { first: [], join: [], record: null }],
  [scaled(3), ['a3'], { join: ['a3'], record: [] }],
  [{ ...scaled(1), sizes: [['gpu', 1]] }, [], { first: ['host/a2'], record: null }],
  [{}, ['a2', 'a3'], { spare: ['a3'], record: null }],
  [{ removes: 'departed', prune: true }, ['a2', 'a3'], { last: [], record: null }],
  [{ removes: 'surplus' }, ['a2', 'a3', 'gone'], { first: [], join: [], idle: [], record: ['a3'] }],
  [{ removes: 'surplus', sizes: [['gpu', 3]] }, ['a3'], { join: ['a3'], record: [] }],
  [{ removes: 'old', pool: 'gpu', replicas: 2, old: ['a1'] }, ['a3'], { join: ['a3'], record: [] }],
  [{ removes: 'named', names: ['a2'] }, ['a2', 'a3'], { record: ['a3'] }],
  [
    { removes: 'named', reset: 'check', names: ['gpu'] },
    ['a3'],
    { first: ['host/a1', 'host/a2', 'host/a3'], join: ['a1', 'a2'], rounds: [agents] },
  ],
])('for %j and the recorded spares %j, the result has %j', (more, hosts, expected) =>
  expect(chosen(more, { spares: { hosts } })).toMatchObject(expected),
)

it('joins no untouched host while the spares are unknown, and keeps their record', () => {
  expect(chosen({}, { spares: withoutApi })).toMatchObject({ spare: ['a3'] })
  expect(chosen({}, { spares: withoutApi, untouched: [] })).toMatchObject({ spare: [] })
  const spares = readSpares(null)
  expect(chosen({ removes: 'surplus' }, { spares })).toMatchObject({ join: [], idle: [], record: null })
  expect(chosen(scaled(1), { spares })).toContain('the spare hosts are unknown')
})

it('the ConfigMap tsplay-spares opens in format 1', () => {
  const json = readStored('spares.json')
  expect(readSpares(json)).toEqual({ hosts: ['gpu-2', 'gpu-3'] })
  expect(spareConfigMap(['gpu-2', 'gpu-3']).data).toEqual(JSON.parse(json).data)
  expect(readSpares('')).toEqual({ hosts: [] })
  for (const other of [json.replace('"1"', '"2"'), '{"data":{}}', '{}', 'error'])
    expect(readSpares(other)).toHaveProperty('unknown')
})

it('the ConfigMap tsplay-spares opens with a reserve', () => {
  const json = readStoredFiles('spares-reserve')['configmap.json']!
  expect(readSpares(json)).toEqual({ hosts: [], reserve: ['gpu-1'] })
  expect(spareConfigMap([], ['gpu-1']).data).toEqual(JSON.parse(json).data)
})

it.each([
  [[''], 'is called'],
  [['a1', 'a4'], 'is called a4'],
  [['empty'], 'the group empty has no server or agent'],
  [['a1'], 'a1 is the name of a group, and of a node'],
  [['working'], 'is not in the inventory'],
  [['gpu', 'server'], 'no server would be left'],
])('refuses a reset of %j', (names, cause) => {
  const groups = { ...request.groups, empty: [], ...(names.length === 1 && { a1: ['a2'] }) }
  expect(chosen({ removes: 'named', reset: 'wipe', names, groups })).toContain(cause)
})

it('refuses to reset a host that is down, but not a pool for its spare', () => {
  const hosts = found.hosts.map((host) => (host.name === 'a3' ? { ...host, identity: null } : host))
  const reset = { removes: 'named', reset: 'wipe', names: ['gpu'] } as const
  expect(chosen(reset, { hosts })).toContain('the host of a3 was not read')
  expect(chosen(reset, { hosts, spares: { hosts: ['a3'] } })).toMatchObject({ first: ['host/a1', 'host/a2'] })
})

it('rejoins a server that is not Ready before the others', () => {
  const { nodes } = cluster(['s1', 's2', { name: 's3', node: { ready: false } }, 'a1']).state
  expect(resetRounds(['a1', 's2', 's3'], ['s1', 's2', 's3'], nodes)).toEqual([['s3'], ['s2'], ['a1']])
})

describe('after an interruption', () => {
  const left = (name: string, halfway: Halfway) =>
    found.hosts.map((host) =>
      host.name === name ? { ...host, identity: { ...host.identity!, halfway } } : host,
    )
  const withoutNode = { nodes: found.nodes.filter(({ host }) => host !== 'a2') }
  const sized = { groups: { server: ['s1'], gpu: ['a3', 'a1', 'a2'] }, sizes: [['gpu', 2]] } as const
  const rejoin = { ...sized, removes: 'named', names: ['a2'], rejoins: true } as const

  it('scale completes a Ready node whose join has not ended', () => {
    expect(chosen(scaled(2), { hosts: left('a2', 'start') })).toMatchObject({ join: ['a2'] })
  })

  it('a recorded spare stays out if its removal has begun', () => {
    const recorded = { ...withoutNode, spares: { hosts: ['a2'] } }
    expect(chosen({}, { ...recorded, hosts: left('a2', 'removal') })).toMatchObject({ spare: ['a2'] })
    expect(chosen({}, recorded)).toMatchObject({ spare: [] })
  })

  it('the host of a rejoin returns, and not the spare of its pool', () => {
    const spares = { hosts: [], reserve: ['a3'] }
    expect(chosen({ ...rejoin, reset: 'wipe' })).toMatchObject({ record: [], reserve: ['a3'] })
    expect(chosen({ ...rejoin, reset: 'check' }, withoutNode)).toMatchObject({ join: ['a2'] })
    expect(chosen(sized, { ...withoutNode, spares })).toMatchObject({ spare: ['a3'] })
    expect(chosen({ ...rejoin, reset: 'join' }, { ...withoutNode, spares })).toMatchObject({ record: null })
  })
})
