import { describe, expect, it } from 'vitest'
import { plainLine } from '../../../../roles/lib/status/diagnosis/text.js'
import type { HostView } from '../../../../roles/lib/status/host.js'
import type { ClusterItem } from '../../../../roles/lib/status/items.js'
import { parseProbe } from '../../../../roles/lib/status/probe.js'
import { statusOf } from '../../../../roles/lib/status/status.js'
import { statusLines, statusRows } from '../../../../roles/lib/status/status-text.js'

const linesOf = (...given: Parameters<typeof statusLines>) => statusLines(...given).map(plainLine)

const release = 'v1.34.2+k3s1'
const probeOutput = (host: string, state = 'active') =>
  `hostname ${host}\nunit k3s\nstate ${state}\nversion ${release}\nfirewall none\n`
const view = (host: string, more: Partial<HostView> = {}): HostView => ({
  host,
  server: host.startsWith('s'),
  look: probeOutput(host),
  nodeName: null,
  isNode: true,
  digests: ['1', '1'],
  wanted: release,
  runtime: 'k3s',
  cgroups: { kubelet: 'systemd', runtime: 'systemd' },
  ...more,
})
const node = (name: string, conditions: Record<string, boolean>, more = {}): ClusterItem => ({
  kind: 'Node',
  metadata: { name, labels: { 'node-role.kubernetes.io/etcd': 'true' } },
  status: {
    conditions: Object.entries(conditions).map(([type, is]) => ({ type, status: is ? 'True' : 'False' })),
    nodeInfo: { kubeletVersion: release },
  },
  ...more,
})
const withMember = (votes: boolean) => ({
  machines: [],
  unlisted: [],
  needsRestore: false,
  members: [{ name: 's1', host: 's1', isGone: false, votes }],
})
const status = (hosts: HostView[], items: ClusterItem[] | null, asked = true, votes?: boolean) =>
  statusOf({
    assessment: votes === undefined ? undefined : withMember(votes),
    distribution: 'k3s',
    cluster: 'c',
    hosts,
    items,
    asked,
    minDays: 30,
    now: new Date(0),
  })

it('reports no problems for a cluster that matches the inventory', () => {
  const state = status(
    [view('s1'), view('a1')],
    [node('s1', { Ready: true, EtcdIsVoter: true }), node('a1', { Ready: true })],
    true,
    true,
  )
  expect(state.problems).toEqual([])
  expect(state.etcd).toEqual({ members: 1, voting: 1, quorum: 1 })
  expect(linesOf(state, { distribution: 'k3s', asked: true, database: false })).toEqual([
    'nodes: 2 of 2 are Ready',
    'etcd: 1 of 1 members vote (quorum: 1)',
    'pods: all are running',
    'cgroup driver: systemd',
    'firewall: none',
    'no problems',
  ])
})

it.each([
  ['an unreachable host', { look: null }, 'a1: unreachable'],
  ['a stopped service', { look: probeOutput('a1', 'failed') }, 'a1: k3s is failed'],
  ['a host without k3s', { look: 'hostname a1\n' }, 'a1: k3s is not installed'],
  ['a host whose node name is not in the cluster', { nodeName: 'x' }, 'a1: not in the cluster'],
  [
    'mismatched cgroup drivers',
    { cgroups: { kubelet: 'systemd', runtime: 'cgroupfs' } },
    'a1: kubelet uses the cgroup driver systemd, the runtime cgroupfs',
  ],
  [
    'a release that differs from the inventory',
    { wanted: 'v1.35.0+k3s1' },
    'a1: the inventory sets v1.35.0+k3s1',
  ],
  [
    'configuration files that changed after k3s started',
    { digests: ['2', '1'] },
    'a1: its configuration changed after it started',
  ],
])('reports %s', (_, more, problem) => {
  expect(status([view('a1', more)], [node('a1', { Ready: true })]).problems).toContain(problem)
})

it.each([
  ['is not in the inventory', [], 60, ['no report']],
  ['is unreachable', [view('a1', { look: null })], 60, ['no report']],
  ['is unreachable, and still reports', [view('a1', { look: null })], 10, []],
  ['answers, with a slow clock', [view('a1')], 60, []],
])('judges the pods of a Ready node whose host %s by its lease', (_, hosts, age, states) => {
  const lease = (name: string, seconds: number) => ({
    kind: 'Lease' as const,
    metadata: { name, namespace: 'kube-node-lease' },
    spec: { renewTime: new Date(seconds * 1000).toISOString() },
  })
  const pod = {
    kind: 'Pod' as const,
    metadata: { name: 'web' },
    spec: { nodeName: 'a1' },
    status: { phase: 'Running' },
  }
  const nodes = [node('s1', { Ready: true }), node('a1', { Ready: true })]
  const state = status([view('s1'), ...hosts], [...nodes, lease('s1', 100), lease('a1', 100 - age), pod])
  expect(state.pods_not_running.map(({ state }) => state)).toEqual(states)
})

it('reports unhealthy nodes, etcd members and pods', () => {
  const pod = (phase: string, ready: boolean): ClusterItem => ({
    kind: 'Pod',
    metadata: { namespace: 'n', name: phase },
    ...(phase === 'Pending' && { spec: { nodeName: 'old' } }),
    status: { phase, containerStatuses: [{ ready }] },
  })
  const items = [
    node('s1', { Ready: false, EtcdIsVoter: false }, { spec: { unschedulable: true } }),
    node('old', { Ready: true }),
  ]
  const pods = [pod('Succeeded', false), pod('Running', false), pod('Pending', false)]
  const state = status([view('s1')], [...items, ...pods], true, false)
  expect(state.problems).toEqual([
    's1: NotReady',
    's1: does not vote',
    's1: cordoned',
    'node old is not in the inventory',
    'pod n/Running: not ready',
    'pod n/Pending: Pending',
  ])
  expect(statusRows(state)[1]).toEqual(['s1', 's1', 'server', 'NotReady,cordoned', release])
  expect(linesOf(state, { distribution: 'k3s', asked: true, database: false })).toEqual([
    'nodes: 1 of 2 are Ready',
    'etcd: 0 of 1 members vote (quorum: 1)',
    'pods: 2 not running',
    'cgroup driver: systemd',
    'firewall: none',
    'problems:',
    '  s1: NotReady',
    '  s1: does not vote',
    '  s1: cordoned',
    '  node old is not in the inventory',
    '  pod n/Running: not ready',
    '  pod n/Pending: Pending on old',
  ])
})

it('does not report servers as down if --limit excludes them', () => {
  const state = status([view('a1')], null, false)
  expect(state.problems).toEqual([])
  expect(linesOf(state, { distribution: 'k3s', asked: false, database: false })[0]).toMatch(
    /--limit excludes all servers/,
  )
  expect(status([view('s1')], null).problems).toEqual(['no API server is reachable'])
  const stopped = view('s1', { look: probeOutput('s1').replace('state active', 'state inactive') })
  expect(status([stopped, view('a1')], null).problems).toEqual([
    'no API server is reachable, because k3s is stopped: run start.yaml',
    's1: k3s is inactive',
  ])
})

it('warns if one zone has the etcd majority, using node labels and inventory zones', () => {
  const member = (name: string, zone: string) =>
    node(name, { Ready: true, EtcdIsVoter: true }, { metadata: { name, labels: { zone } } })
  const withZone = (zone: string) =>
    statusOf({
      ...{ distribution: 'k3s', cluster: 'c', asked: true, minDays: 30, now: new Date(0) },
      hosts: [view('s1'), view('s2'), view('s3', { isNode: false })],
      items: [member('s1', 'a'), member('s2', 'b')],
      agentless: [{ learner: false, healthy: true }],
      zones: { label: 'zone', etcd: { s1: null, s2: null, s3: zone } },
    })
  expect(withZone('c').warnings).toEqual([])
  expect(linesOf(withZone('b'), { distribution: 'k3s', asked: true, database: false }).slice(-2)).toEqual([
    expect.stringMatching(/^warning: zone b has 2 of 3 etcd members/),
    'no problems',
  ])
})

describe('a host that does not answer', () => {
  const conditions = [{ type: 'Ready', status: 'Unknown', lastTransitionTime: new Date(0).toISOString() }]
  const red = node(
    'red',
    {},
    { status: { conditions, addresses: [{ address: '10.0.0.2' }], nodeInfo: { kubeletVersion: release } } },
  )
  const withAddress = (address: string, more = {}) =>
    statusOf({
      ...{ distribution: 'k3s', cluster: 'c', asked: true, minDays: 30, now: new Date(3 * 3_600_000) },
      hosts: [view('s1'), view('a1', { look: null })],
      others: [{ name: 'a1', server: false, agent: true, addresses: [address] }],
      items: [node('s1', { Ready: true }), red],
      ...more,
    })
  const textOf = (state: ReturnType<typeof statusOf>) =>
    linesOf(state, { distribution: 'k3s', asked: true, database: false }).join('\n')

  it('has the state of its node, and the ways on', () => {
    const state = withAddress('10.0.0.2', { sparePools: { a1: 'gpu' } })
    expect(statusRows(state).at(-1)).toEqual(['red', 'a1', 'agent', 'NotReady', release])
    expect(textOf(state)).toMatch(
      /NotReady for 3 hours.*skip_unreachable=true.*node=red.*pool=gpu -e old=a1/s,
    )
  })

  it('gets no such advice after a refused login', () => {
    expect(textOf(withAddress('10.0.0.2', { silent: [] }))).not.toMatch(/skip|remove/)
  })

  it('may be the host of a node that matches none', () => {
    const { problems, nodes_not_in_inventory: unlisted } = withAddress('alias')
    expect([problems.at(-1), unlisted]).toEqual(['a1 could not be read, and may be the host of red', []])
  })
})

it('names a problem of several hosts once, with its code', () => {
  const names = ['a1', 'a2', 'a3']
  const { findings } = status(
    names.map((name) => view(name)),
    names.map((name) => node(name, { Ready: false })),
  )
  expect(findings).toMatchObject([{ code: 'not-ready', hosts: names }])
})

it('does not count a stale node as a member of etcd', () => {
  const nodes = ['s1', 'old'].map((name) => node(name, { Ready: true, EtcdIsVoter: true }))
  expect(status([view('s1')], nodes, true, true).etcd).toEqual({ members: 1, voting: 1, quorum: 1 })
})

it('counts the members on separate etcd hosts', () => {
  const { etcd } = statusOf({
    cluster: 'shop',
    distribution: 'kubeadm',
    hosts: [view('s1')],
    items: [node('s1', { Ready: true })],
    asked: true,
    minDays: 30,
    now: new Date(0),
    assessment: { machines: [], unlisted: [], members: [], needsRestore: false },
    agentless: [true, true, false].map((healthy) => ({ learner: false, healthy })),
  })
  expect(etcd).toEqual({ members: 3, voting: 2, quorum: 2 })
})

it('prints the removal of a dead server before the commands that need all servers', () => {
  const state = status(
    [view('s1'), view('s2', { look: null })],
    [node('s1', { Ready: true }), node('s2', { Ready: false })],
  )
  const steps = [{ text: 'Join again', command: 'apply', hosts: [] }]
  const diagnoses = [
    { cause: 'reinstalled' as const, hosts: ['a1'], summary: '', evidence: [], steps, otherwise: [] },
  ]
  expect(
    linesOf({ ...state, diagnoses }, { distribution: 'k3s', asked: true, database: false }).join('\n'),
  ).toMatch(/remove-node.*s2.*prune.*Join again/s)
})

it('does not show a node as Ready whose host gives no answer', () => {
  const state = status(
    [view('s1'), view('s2', { look: null })],
    [node('s1', { Ready: true }), node('s2', { Ready: true })],
  )
  expect(statusRows(state).map((row) => row[3])).toEqual(['STATUS', 'Ready', 'unreachable'])
  expect(linesOf(state, { distribution: 'k3s', asked: true, database: false })[0]).toBe(
    'nodes: 1 of 2 are Ready, 1 unknown',
  )
})

it.each([
  ['server', true],
  ['agent', false],
])('a listed server without an API that is installed as %s is starting: %s', (installedRole, isStarting) => {
  const probe = { ...parseProbe(''), startedSecondsAgo: 36 }
  const evidence = { probe, clockMs: 0, address: null, pinned: [], apiError: 'connection refused' }
  const { diagnoses } = statusOf({
    ...{ cluster: 'shop', distribution: 'k3s', asked: true, minDays: 30, now: new Date(0) },
    hosts: [view('s1'), view('s2', { installedRole, evidence })],
    items: [node('s1', { Ready: true }), node('s2', { Ready: true })],
    repair: { members: [], answered: 's1', backup: null, endpoint: null, tsplay: 'tsplay', timeout: 120 },
  })
  expect(diagnoses.some(({ cause }) => cause === 'starting')).toBe(isStarting)
})
