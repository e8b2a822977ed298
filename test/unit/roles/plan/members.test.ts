import { expect, it } from 'vitest'
import { recordText } from '../../../../roles/lib/cluster/node-record.js'
import {
  chooseMembers,
  emptyMembership,
  type MembershipRequest,
  requestProblem,
} from '../../../../roles/lib/membership/members.js'
import { inventoryHosts } from '../../../../roles/lib/state/state.js'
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
}

it.each<[Partial<MembershipRequest>, object]>([
  [{ sizes: [['gpu', 1]] }, { idle: ['a3'] }],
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
    { join: ['a3'], first: ['node/working', 'node/dead'] },
  ],
  [
    { removes: 'old', pool: 'gpu', replicas: 2, old: ['a1'] },
    { join: ['a3'], last: ['a1'] },
  ],
])('for %j, the changes are %j', (more, expected) => {
  expect(requestProblem({ ...request, ...more })).toBeUndefined()
  const choice = chooseMembers({ ...request, ...more }, found)
  if ('problem' in choice) throw new Error(String(choice.problem))
  const { join, first, last, idle } = { ...emptyMembership, ...choice.members }
  expect({ join, first, last, idle }).toEqual({ join: [], first: [], last: [], idle: [], ...expected })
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
