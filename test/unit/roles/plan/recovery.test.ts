import { describe, expect, it } from 'vitest'
import { k3sJoinsLostServer, k3sUrlPattern } from '../../../../roles/k3s_restore/functions/server-url.js'
import { k3sServerJoins } from '../../../../roles/k3s_server/functions/server.js'
import { matchHosts } from '../../../../roles/lib/cluster/host-match.js'
import { recordText } from '../../../../roles/lib/cluster/node-record.js'
import { withMembers } from '../../../../roles/lib/k3s/node-list.js'
import { type Plan, planOf } from '../../../../roles/lib/plan/plan.js'
import { repairLosses } from '../../../../roles/lib/plan/rules/volumes.js'
import { assess } from '../../../../roles/lib/state/assessment.js'
import type { Change } from '../../../../roles/lib/state/request.js'
import { inventoryHosts, type State } from '../../../../roles/lib/state/state.js'
import { isSuperseded } from '../../../../roles/lib/state/superseded.js'
import { asProblem } from '../../../../runner/problems.js'
import { cluster, type Given, type Host, restart, volumeOn } from './clusters.js'

const recordOf = (host: string) =>
  recordText(
    { cluster: 'shop', login: { host, address: '192.0.2.9', port: null, user: null, groups: [] } },
    {},
    [],
  )

const dead = { silent: true, voter: false }
const reinstalled = (name: string, node: Host['node'] = {}): Host => ({
  name,
  is: 'new',
  node: { ...dead, ...node },
})
const recorded = (name: string): Host => ({ name, node: { record: recordOf(name) } })

/** Matches the nodes to the hosts as the survey does. */
function surveyed(hosts: readonly (Host | string)[], more: Partial<State> = {}): Given {
  const { spec, state } = cluster(hosts)
  return { spec, state: { ...state, nodes: matchHosts(state.nodes, inventoryHosts(spec, state)), ...more } }
}

const converge = (
  { spec, state }: Given,
  changes: Record<string, Omit<Change, 'host'>>,
  request = {},
): Plan =>
  planOf(spec, state, {
    converges: true,
    phases: [
      { name: 'own', changes: Object.entries(changes).map(([host, change]) => ({ ...change, host })) },
    ],
    ...request,
  })

const join = { action: 'join' } as const
const codesOf = ({ reasons }: Plan) => reasons.map((reason) => asProblem(reason).code)
const stepsOf = ({ batches }: Plan) =>
  batches.flatMap(({ turns }) =>
    turns.flatMap(({ action, host, replaces = [] }) => [
      ...replaces.map(({ name }) => `remove ${name}`),
      `${action} ${host}`,
    ]),
  )

describe('the condition of a machine', () => {
  const elsewhere = { addresses: ['192.0.2.9'] }
  const removed = { name: 's2', is: 'stopped', node: null, state: { hasMemberData: true } } as const
  it.each<[string, string, Host]>([
    ['a working node', 'member', { name: 'a1' }],
    ['a host that is off', 'unread', { name: 'a1', is: 'lost' }],
    ['an empty host', 'new', { name: 'a1', is: 'new' }],
    ['an empty host at the address of its node', 'reinstalled', reinstalled('a1')],
    [
      'an empty host that the record names',
      'reinstalled',
      reinstalled('a1', { ...elsewhere, record: recordOf('a1') }),
    ],
    ['an empty host with only the name', 'namesake', reinstalled('a1', elsewhere)],
    [
      'an empty host with the name of a recorded node',
      'namesake',
      reinstalled('a1', { ...elsewhere, record: recordOf('a2') }),
    ],
    ['an empty agent with a new name', 'new', reinstalled('a1', { name: 'old' })],
    ['an empty server with a new name', 'reinstalled', reinstalled('s2', { name: 'old' })],
    ['a server without a member', 'expelled', removed],
    ['a server with only a stale node', 'expelled', { ...removed, node: { etcd: false } }],
    ['a server that answers without a member', 'split', { ...removed, is: 'up' }],
    ['an agent without a node', 'unregistered', { name: 'a1', node: null }],
    [
      'a stopped agent with a lost address',
      'stranded',
      { name: 'a1', is: 'stopped', state: { joins: 'gone' } },
    ],
    ['a working agent with a lost address', 'member', { name: 'a1', state: { joins: 'gone' } }],
    [
      'another machine with the files of the node',
      'rejected',
      {
        name: 'a1',
        node: { ready: false, machine: 'old' },
        state: { identity: { node: 'a1', machine: 'new', joined: true } },
      },
    ],
    ['a host of another cluster', 'foreign', { name: 'a1', state: { foreign: 'another CA' } }],
  ])('of %s is %s', (_, condition, host) => {
    const { spec, state } = surveyed([recorded('s1'), host])
    expect(assess(spec, state).machines[1]!.condition).toBe(condition)
  })

  it('keeps the data of a server from a cluster that tsplay has never seen', () => {
    expect(codesOf(converge(surveyed(['s1', removed]), { s2: { action: 'start' } }))).toEqual(['split'])
  })

  it('names the data that a removed server gives up', () => {
    expect(converge(surveyed([recorded('s1'), removed]), { s2: join }).risks).toEqual([
      expect.stringContaining('db.removed-'),
    ])
  })
})

describe('the join of a reinstalled host', () => {
  it('waits for a node that still reports, and refuses one that goes on', () => {
    const planWith = (more = {}) =>
      converge(surveyed(['s1', reinstalled('a1', { silent: false })], more), { a1: join })
    expect(planWith()).toMatchObject({ needs: ['silenced'], awaited: ['a1'], reasons: [] })
    expect(planWith({ silenced: ['a1'] })).toMatchObject({ needs: [], reasons: [] })
    expect(codesOf(planWith({ silenced: [] }))).toEqual(['namesake'])
  })

  it('reads the volumes before the wait, and refuses a loss without it', () => {
    const planWith = (volumes: State['volumes']) =>
      converge(surveyed(['s1', reinstalled('a1', { silent: false })], { volumes }), { a1: join })
    expect(planWith(undefined).needs).toEqual(['volumes'])
    const refused = planWith([volumeOn('a1')])
    expect([refused.needs, codesOf(refused)]).toEqual([[], ['volume-loss']])
  })

  it('is checked for lost volumes before the wait for a server that leaves', () => {
    const volumes = ['s2', 'a1', 'a2'].map((node) => volumeOn(node))
    const { spec, state } = surveyed(['s1', 's2', reinstalled('a1'), 'a2'], { volumes })
    const claims = repairLosses(spec, state, ['s2']).map(
      (each) => /shop\/\w+/.exec(asProblem(each).cause)?.[0],
    )
    expect(claims).toEqual(['shop/s2', 'shop/a1'])
  })

  it.each<[string, object, object, object, string[]]>([
    ['its own machine is empty', {}, {}, {}, []],
    ['the machine ID differs', { machine: 'other' }, {}, {}, ['a1']],
    ['the node has no record', { record: undefined }, {}, {}, ['a1']],
    ['the record names another host', { record: recordOf('a9') }, {}, {}, ['a1']],
    ['the host lacks its address', {}, { addresses: ['192.0.2.7'] }, {}, ['a1']],
    ['the service still runs', {}, { running: true }, {}, ['a1']],
    ['another node has the same ID', {}, {}, { machine: 'm1' }, ['a1']],
  ])('waits for a Ready node unless it has proof: %s', (_, node, host, other, awaited) => {
    const own = reinstalled('a1', {
      silent: false,
      ready: true,
      machine: 'm1',
      record: recordOf('a1'),
      ...node,
    })
    const state = { identity: { node: 'a1', machine: 'm1', joined: false }, addresses: ['a1'], ...host }
    const planned = converge(surveyed(['s1', { ...own, state }, { name: 'a2', node: other }]), { a1: join })
    expect([planned.awaited, planned.batches[0]!.turns[0]!.silent, planned.reasons]).toEqual([
      awaited,
      awaited,
      [],
    ])
    expect(stepsOf(planned)).toEqual(['remove a1', 'join a1'])
  })

  it('is refused while the former member votes', () => {
    expect(
      codesOf(converge(surveyed(['s1', 's2', reinstalled('s3', { voter: true })]), { s3: join })),
    ).toEqual(['namesake'])
  })

  it('is refused for a dead node with only the same name', () => {
    expect(codesOf(converge(surveyed(['s1', reinstalled('a1', { addresses: [] })]), { a1: join }))).toEqual([
      'namesake',
    ])
  })

  it('needs consent for the volumes of its former name', () => {
    const given = surveyed(['s1', 's2', reinstalled('s3', { name: 'old' })], { volumes: [volumeOn('old')] })
    expect(converge(given, { s3: join }).reasons).toMatchObject([{ code: 'volume-loss' }])
    expect(converge(given, { s3: join }, { discardVolumes: true }).reasons).toEqual([])
  })

  it('needs to be in the approved plan', () => {
    expect(
      converge(surveyed(['s1', reinstalled('a1')]), { a1: join }, { approved: [] }).reasons,
    ).toHaveLength(1)
  })

  it('removes all dead members, joins, and only then restarts', () => {
    const plan = converge(surveyed(['s1', 's2', 's3', reinstalled('s4'), reinstalled('s5')]), {
      s1: restart,
      s4: join,
      s5: join,
    })
    expect(stepsOf(plan)).toEqual(['remove s4', 'remove s5', 'join s4', 'join s5', 'restart s1'])
    expect(plan).toMatchObject({ reasons: [], risks: [] })
  })
})

describe('a new server', () => {
  const two = surveyed(['s1', 's2', { name: 's3', is: 'new' }])

  it('joins two members before they restart', () => {
    const plan = converge(two, { s1: restart, s3: join })
    expect([stepsOf(plan), plan.risks]).toEqual([['join s3', 'restart s1'], []])
  })

  it('joins after a setting that it needs, with an outage in the plan', () => {
    const plan = converge(two, { s1: { ...restart, precedesJoins: true }, s3: join })
    expect([stepsOf(plan), plan.risks.length]).toEqual([['restart s1', 'join s3'], 1])
  })

  it('is refused while a member is down', () => {
    const given = surveyed(['s1', 's2', { name: 's3', is: 'lost' }, { name: 's4', is: 'new' }])
    expect(codesOf(converge(given, { s4: join }))).toEqual(['member-down'])
  })

  it('creates no cluster while another server is unread', () => {
    const given = surveyed([
      { name: 's1', is: 'new' },
      { name: 's2', is: 'lost', node: null },
    ])
    expect(codesOf(converge(given, { s1: { action: 'create' } }))).toEqual(['second-cluster'])
  })

  it('is refused if etcd has lost most of its members', () => {
    const leaderless = ['s1', 's2', 'gone'].map((name) => ({ name, address: name }))
    const given = surveyed(['s1', { name: 's2', is: 'new' }], { answers: [], nodes: [], leaderless })
    expect(codesOf(converge(given, { s2: join }))).toEqual(['quorum'])
  })

  it.each([
    ['an empty first server beside a cluster', { datastore: null, server: null }, true, false, true],
    ['the first server of a new cluster', { datastore: null, server: null }, true, true, false],
    ['the founder, listed second', { datastore: 'etcd', server: null }, false, false, false],
    ['a joined member, listed first', { datastore: 'etcd', server: 'https://vip:8443' }, true, true, true],
    ['a server with SQLite, listed second', { datastore: 'sqlite', server: null }, false, true, false],
  ] as const)('has a server to join, or none: %s', (_, k3s, isFirst, isSource, joins) => {
    const place = {
      k3s_servers: ['a', 'b'],
      k3s_is_first_server: isFirst,
      k3s_is_source: isSource,
      k3s_kept_url: null,
    }
    expect(k3sServerJoins({ facts: { k3s: { managed: true, ...k3s } }, ...place })).toBe(joins)
  })
})

describe('after a restore', () => {
  const { nodes } = cluster(['s1', 's2', 's3']).state
  const membersIn = (found: ReturnType<typeof withMembers>) =>
    found.flatMap(({ name, etcd }) => (etcd ? name : []))

  it('a stale node is no member, also at the address of one', () => {
    expect(
      membersIn(withMembers(nodes, [{ name: 's3-0123abcd', address: 's1', learner: false }], [])),
    ).toEqual(['s3'])
  })

  it('every server counts while etcd cannot be asked', () => {
    expect(withMembers(nodes, [], [])).toEqual(nodes)
  })

  it('the answer of a returned server does not count', () => {
    const report = (node: string, members: string[], record = 'set') => ({
      node,
      nodes: members.map((name) => ({ name, etcd: true, record })),
    })
    const restored = report('s3', ['s3'])
    for (const returned of [report('s1', ['s1', 's2', 's3']), report('s1', ['s1'], '')])
      expect([isSuperseded(returned, restored), isSuperseded(restored, returned)]).toEqual([true, false])
    expect(isSuperseded(report('s1', ['s1']), restored)).toBe(false)
  })

  it('only the address of a lost server changes', () => {
    const isMoved = (host: string, managed: boolean) =>
      k3sJoinsLostServer({ server: `https://${host}:6443`, managed }, ['kept'], ['lost'])
    expect([
      isMoved('kept', true),
      isMoved('other', true),
      isMoved('other', false),
      isMoved('lost', false),
    ]).toEqual([false, true, false, true])
    expect(
      'https://[fd00::1]:6443 https://[fd00::1]:64430'.match(
        new RegExp(k3sUrlPattern('https://[fd00::1]:6443'), 'g'),
      ),
    ).toHaveLength(1)
  })
})
