import { describe, expect, it } from 'vitest'
import { kubeFirstLeaving } from '../../../../roles/kube_plan/functions/members.js'
import { kubePlanSummary } from '../../../../roles/kube_plan/functions/plan.js'
import {
  kubeFormerHosts,
  kubeLastRemoval,
  kubeLeavingRecord,
} from '../../../../roles/kube_remove/functions/departed.js'
import { readRecord, recordText } from '../../../../roles/lib/cluster/node-record.js'
import { type DepartureRequest, planDepartures } from '../../../../roles/lib/membership/departures.js'
import { emptyMembership } from '../../../../roles/lib/membership/members.js'
import { markChanges } from '../../../../roles/lib/node/marks.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import type { Change } from '../../../../roles/lib/state/request.js'
import { inventoryHosts } from '../../../../roles/lib/state/state.js'
import { cluster, release, restart } from './clusters.js'

const originOf = (host: string, groups = ['agent', 'gpu']) => ({
  cluster: 'shop',
  login: { host, address: `${host}.example`, port: null, user: 'debian', groups },
})

describe('the record of a node', () => {
  it('opens in format 1', () => {
    const stored =
      '{"format":1,"cluster":"shop","login":{"host":"a1","address":"10.0.0.21","port":22,"user":"debian","groups":["agent"]},"labels":{"rack":"r1"},"taints":["gpu=true:NoSchedule"]}'
    const { cluster, login, labels, taints } = readRecord(stored)!
    expect(recordText({ cluster, login }, labels, taints)).toBe(stored)
  })

  it.each(['-oPort=1', 'a b', '$(a)'])('has no login with the address %s', (address) => {
    const { cluster, login } = originOf('a1')
    expect(readRecord(recordText({ cluster, login: { ...login, address } }, {}, []))?.login).toBeNull()
  })

  it.each([undefined, '', '{', '[]', '{"format":1}'])('is absent for %j', (text) => {
    expect(readRecord(text)).toBeUndefined()
  })
})

describe('labels and taints that left the inventory', () => {
  const origin = originOf('a1')
  const node = {
    labels: { rack: 'r1', disk: 'edited', theirs: 'x' },
    taints: ['gpu=true:NoSchedule', 'theirs:NoExecute'],
    record: recordText(origin, { rack: 'r1', disk: 'ssd' }, ['gpu=true:NoSchedule']),
  }
  const wanted = { labels: {}, taints: null, ownTaints: {}, origin }

  it("are removed by apply, unless they are another's by now", () => {
    expect(markChanges(node, { ...wanted, prunes: true })).toMatchObject({
      labels: { rack: null },
      taints: ['theirs:NoExecute'],
      annotations: { 'tsplay.dev/record': recordText(origin, {}, []) },
      left: [],
    })
    expect(Object.keys(markChanges(node, { ...wanted, prunes: true }).labels)).toEqual(['rack'])
  })

  it('are otherwise named, and stay in the record', () => {
    const { labels, taints, annotations, left } = markChanges(node, wanted)
    expect([labels, taints, left]).toEqual([{}, null, ['label rack', 'taint gpu=true:NoSchedule']])
    expect(annotations).toEqual({
      'tsplay.dev/record': recordText(origin, { rack: 'r1' }, ['gpu=true:NoSchedule']),
    })
  })

  it('stay without a record', () => {
    const changes = markChanges({ ...node, record: undefined }, { ...wanted, prunes: true })
    expect([changes.labels, changes.taints]).toEqual([{}, null])
  })

  it("apply replaces the value of a taint, and keeps others' taints", () => {
    const changes = markChanges(node, { ...wanted, taints: ['gpu=false:NoSchedule'], prunes: true })
    expect(changes.taints).toEqual(['theirs:NoExecute', 'gpu=false:NoSchedule'])
  })

  it.each([
    [[], ['theirs:NoExecute']],
    [['slow:NoSchedule'], ['theirs:NoExecute', 'slow:NoSchedule']],
  ])('cluster.yaml with the list %j removes only its own taints', (taints, expected) => {
    expect(markChanges(node, { ...wanted, taints }).taints).toEqual(expected)
  })

  it('a taint with an empty value converges', () => {
    const marks = { ...wanted, taints: ['a=:NoSchedule'] }
    const record = markChanges({}, marks).annotations['tsplay.dev/record']
    expect(markChanges({ taints: ['a:NoSchedule'], record }, marks).settings).toEqual([])
  })
})

describe('nodes that left the inventory', () => {
  const record = (host: string) => recordText(originOf(host), {}, [])
  const { spec, state } = cluster([
    { name: 's1', node: { record: record('s1') } },
    'a1',
    { name: 'a2', node: { host: null, machine: 'm2', record: record('a2') } },
    { name: 'scaled', node: { host: null } },
  ])
  const [s1, a1, a2] = inventoryHosts(spec, state)
  const plan = (more: Partial<DepartureRequest> = {}) =>
    planDepartures({
      nodes: state.nodes,
      hosts: [s1!, a1!],
      cluster: 'shop',
      prune: true,
      limit: null,
      surplus: [],
      ...more,
    })

  it.each<[Partial<DepartureRequest>, string[], string[]]>([
    [{}, ['a2'], []],
    [{ prune: false, surplus: ['a1'] }, [], ['a1']],
    [{ prune: false, surplus: ['s1', 'a1', 'no-node'] }, [], ['a1', 's1']],
    [{ limit: ['s1'], surplus: ['a1'] }, [], []],
    [{ limit: ['a1'], surplus: ['a1'] }, [], ['a1']],
  ])('with %j, the nodes %j and the surplus %j leave', (request, nodes, surplus) => {
    const found = plan(request)
    expect([found.departed.map(({ name }) => name), found.surplus, found.problems]).toEqual([
      nodes,
      surplus,
      [],
    ])
    expect(found.warnings.join()).toContain('did not join or adopt them: scaled')
  })

  it.each([
    [true, true, ['a2', 'scaled']],
    [true, false, ['scaled']],
    [false, false, ['a2', 'scaled']],
  ])('with prune %s and Ready %s, %j keep their network', (prune, ready, names) => {
    const nodes = state.nodes.map((node) => ({ ...node, ready }))
    expect(plan({ nodes, prune }).unlisted.map(({ name }) => name)).toEqual(names)
  })

  it('are refused for another cluster, and while an unread host may be one of them', () => {
    expect(plan({ cluster: 'staging' }).problems.join()).toContain('belong to the cluster shop')
    expect(
      plan({ hosts: [s1!, a1!, { ...a2!, name: 'renamed', identity: null }] }).problems.join(),
    ).toContain('renamed could not be read')
  })

  const members = (more = {}) => ({ ...emptyMembership, departed: plan(more).departed })

  it('return to the groups that still exist, and an agent never to the servers', () => {
    const departed = [{ ...plan().departed[0]!, login: originOf('a2', ['server', 'gpu', 'gone']).login }]
    const groups = { all: ['s1'], server: ['s1'], gpu: [] }
    expect(kubeFormerHosts({ ...emptyMembership, departed }, ['s1'], groups, ['server', 'agent'])).toEqual([
      { name: 'a2', groups: ['gpu', 'agent'], ansible_host: 'a2.example', ansible_user: 'debian' },
    ])
  })

  describe('after a run that was killed', () => {
    const leaving =
      '{"data":{"format":"1","nodes":"[{\\"name\\":\\"a2\\",\\"server\\":false,\\"machine\\":\\"m2\\",\\"login\\":{\\"host\\":\\"a2\\",\\"address\\":\\"a2.example\\",\\"port\\":null,\\"user\\":\\"debian\\",\\"groups\\":[\\"agent\\",\\"gpu\\"]}}]"}}'
    const nodes = state.nodes.filter(({ name }) => name !== 'a2')
    const at = (machine: string) => ({ ...a2!, identity: { node: 'a2', machine, joined: true } })

    it('are in the record, which the next run keeps', () => {
      for (const departures of [members(), members({ nodes, leaving })])
        expect(kubeLeavingRecord(departures).data).toEqual(JSON.parse(leaving).data)
    })

    it.each([
      ['m2', ['host/a2']],
      ['another', []],
    ])('are wiped only from their own machine: %s', (machine, names) => {
      const departures = members({ nodes, leaving })
      expect(kubeFirstLeaving(departures, [])).toEqual([])
      expect(kubeLastRemoval(departures, [s1!, at(machine)], ['a2'], 'k3s').names).toEqual(names)
    })

    it.each<[string, Partial<DepartureRequest>]>([
      ['without --prune', { prune: false }],
      ['with --limit', { limit: ['s1'] }],
      ['with a damaged record', { leaving: '{"data":{}}' }],
      ['if the host is listed again', { hosts: [s1!, a1!, { ...a2!, identity: null }] }],
      ['if it is listed under another name', { hosts: [s1!, a1!, { ...at('m2'), name: 'b' }] }],
      ['if its address is listed', { hosts: [s1!, { ...a1!, addresses: ['a2.example'] }] }],
    ])('stay %s', (_, request) => {
      expect(plan({ nodes, leaving, ...request }).departed).toEqual([])
    })
  })

  const withNode = (more: object) => ({ ...emptyMembership, departed: [{ ...plan().departed[0]!, ...more }] })

  it.each<[string, object | null, object[]]>([
    ['is missing', null, []],
    ['names the host of another node', { host: 's1' }, []],
    ['names a host in another group', { host: 'db' }, [{ name: 'db', groups: ['agent'] }]],
    [
      'has a port and no user',
      { port: 2222, user: null },
      [{ name: 'a2', groups: ['agent'], ansible_host: 'a2.example', ansible_port: 2222 }],
    ],
  ])('have a login that %s', (_title, edit, added) => {
    const departures = withNode({ login: edit && { ...originOf('a2').login, ...edit } })
    expect(kubeFormerHosts(departures, ['s1'], { all: ['s1', 'db'] }, ['server', 'agent'])).toEqual(added)
  })

  it.each([
    [true, ['node/a2']],
    [false, []],
  ])('without a host and with Ready %s, %j leave last', (ready, last) => {
    expect(kubeLastRemoval(withNode({ ready, login: null }), [s1!], [], 'k3s').names).toEqual(last)
  })

  it.each([
    ['the record does not name', 'copy', ['copy']],
    ['is still in the inventory', 'a2', []],
  ])('are not wiped from a host that %s', (_title, name, added) => {
    const host = { ...a2!, name, identity: { node: 'a2', machine: 'm2', joined: true } }
    expect(kubeLastRemoval(members(), [host], added, 'k3s')).toMatchObject({
      names: ['node/a2'],
      confirmed: [],
    })
  })

  it.each([
    ['the node', { node: 'a2', machine: 'm2', joined: true }, true],
    ['unreachable', null, false],
    ['of another cluster', { node: 'a2', machine: 'm2', joined: false }, false],
    ['another node', { node: 'a1', machine: 'm2', joined: true }, false],
    ['a copy of the machine', { node: 'a2', machine: 'other', joined: true }, false],
  ])('a recorded host that is %s', (_title, identity, isWiped) => {
    const { names, hosts, warnings } = kubeLastRemoval(
      members(),
      [s1!, a1!, { ...a2!, identity }],
      ['a2'],
      'k3s',
    )
    expect([names, hosts.length, warnings.length]).toEqual(
      isWiped ? [['host/a2'], 3, 0] : [['node/a2'], 2, 1],
    )
  })
})

describe('an approved plan', () => {
  const { spec, state } = cluster(['s1', 'a1', 'a2'])
  const approved = [
    { action: 'restart', nodes: ['a1'] },
    { action: 'configure', nodes: ['a2'] },
  ]

  it.each<[Change, boolean]>([
    [{ ...restart, host: 'a1' }, true],
    [{ ...restart, host: 'a2' }, false],
    [{ action: 'leave', host: 'a1', node: 'a1' }, false],
    [{ action: 'wipe', host: 'a1' }, false],
  ])('%j is allowed: %s', (change, isAllowed) => {
    const { problems } = planOf(spec, state, { phases: [{ name: 'own', changes: [change] }], approved })
    expect(problems).toEqual(
      isAllowed ? [] : [expect.stringContaining(`the approved plan lacks (${change.action} ${change.host})`)],
    )
  })
})

describe('the plan of 200 nodes with one changed setting', () => {
  function linesOf(
    nameOf: (at: number) => string,
    agentsAtOnce: string | number,
    more: Partial<Change> = {},
  ) {
    const agents = Array.from({ length: 197 }, (_, at) => ({ name: nameOf(at + 1), zone: 'abc'[at % 3]! }))
    const { spec, state } = cluster(['server-1', 'server-2', 'server-3', ...agents], { agentsAtOnce })
    const all = spec.nodes.map(({ host }) => host)
    const settings = [{ name: 'kubelet-arg', before: null, after: 'max-pods=200' }]
    const changes = all.map((host) => ({ ...restart, host, settings, ...more }))
    const kube_plan = { ...planOf(spec, state, { phases: [{ name: 'own', changes }] }), time: 1 }
    const hostvars = Object.fromEntries(all.map((host) => [host, { kube_plan }]))
    return kubePlanSummary({ hostvars, ansible_play_hosts_all: all, ansible_play_hosts: all }).lines
  }
  const numbered = (at: number) => `agent-${at}`
  const scattered = (at: number) => `node-${(at * 2654435761).toString(36)}`
  const upgrade = { release: { from: release, to: 'v1.34.1+k3s1' } }

  it.each([
    ['numbered hosts', numbered, '25%', {}],
    ['unrelated names', scattered, '25%', {}],
    ['one agent at a time', scattered, 1, {}],
    ['drains in batches of 10', numbered, 10, upgrade],
  ])('fits 24 rows of 80 columns: %s', (_title, nameOf, agentsAtOnce, more) => {
    const rows = linesOf(nameOf, agentsAtOnce, more).reduce(
      (sum, line) => sum + Math.ceil(line.length / 80),
      0,
    )
    expect(rows).toBeLessThanOrEqual(20)
  })

  it('names every node, and the pace', () => {
    expect(linesOf(numbered, 10, upgrade).slice(0, 5)).toEqual([
      'Settings of 200 nodes: server-[1:3], agent-[1:197]',
      '  kubelet-arg: (not set) → max-pods=200',
      'Steps',
      '  1. drain and restart server-1, server-2, server-3, one at a time',
      '  2. drain and restart 197 nodes: agent-[1:197], in 21 batches of up to 10',
    ])
  })
})
