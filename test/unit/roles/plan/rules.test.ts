import { describe, expect, it } from 'vitest'
import { kubeAgentBatches, kubeExceedsTurn } from '../../../../roles/kube_plan/functions/plan.js'
import { type Plan, planOf } from '../../../../roles/lib/plan/plan.js'
import { heldPodsOf } from '../../../../roles/lib/state/held-pods.js'
import { cluster, type Host, plan, release, restart, volumeOn } from './clusters.js'

const hostsOf = ({ batches }: Plan) => batches.map(({ turns }) => turns.map(({ host }) => host).join('+'))
const turnOf = ({ batches }: Plan, host: string) =>
  batches.flatMap(({ turns }) => turns).find((turn) => turn.host === host)!
const servers = ['s1', 's2', 's3']
const upgrade = (to: string) => ({ ...restart, release: { from: release, to } })
const leave = { action: 'leave' } as const

describe('batches', () => {
  /** Each letter is the zone of an agent. Lower case is a new host. */
  const agentsOf = (zones: string): Host[] =>
    [...zones].map((letter, at) => ({
      name: `a${at}`,
      zone: letter.toUpperCase(),
      is: letter < 'a' ? 'up' : 'new',
    }))

  it.each([
    ['AAAA', 2, [2, 2]],
    ['AAAA', '25%', [1, 1, 1, 1]],
    ['ABABABAB', '50%', [4, 4]],
    ['AAABB', 2, [2, 1, 2]],
    ['AABB', '100%', [2, 2]],
    ['AABBC', '1%', [1, 1, 1, 1, 1]],
    ['AaaBb', 1, [3, 1, 1]],
    ['a'.repeat(60), 1, [50, 10]],
  ])('of the agents %s with the limit %s have the sizes %j', (zones, agentsAtOnce, sizes) => {
    const { spec, state } = cluster(agentsOf(zones), { agentsAtOnce })
    expect(kubeAgentBatches(spec, state, Object.keys(state.hosts)).map(({ length }) => length)).toEqual(sizes)
  })

  it('take -e batch as an upper bound', () => {
    expect(hostsOf(plan(cluster(agentsOf('ABAB')), restart, { batch: '100%' }))).toEqual(['a0+a2', 'a1+a3'])
    expect(plan(cluster(['a1']), restart, { batch: 'half' }).problems).toEqual([
      "batch must be a number or a percentage, not 'half'",
    ])
  })

  it('have all hosts of an exempt change', () => {
    const planned = plan(cluster([...servers, ...agentsOf('AB')]), { ...restart, exempt: 'new CAs' })
    expect(hostsOf(planned)).toEqual(['s1+s2+s3+a0+a1'])
    expect(turnOf(planned, 's1').quorum).toBe(false)
  })
})

describe('the quorum', () => {
  const withStopped = cluster(['s1', 's2', { name: 's3', is: 'stopped' }])

  it('puts a stopped server first', () => {
    expect(hostsOf(plan(withStopped, restart))).toEqual(['s3', 's1', 's2'])
  })

  it('refuses a restart while a server outside the run is down, also if its node is still Ready', () => {
    const justStopped = cluster(['s1', 's2', { name: 's3', is: 'stopped', node: { ready: true } }])
    for (const given of [withStopped, justStopped])
      expect(plan(given, restart, { hosts: ['s1'] }).problems).toEqual([
        expect.stringContaining('etcd also needs s3'),
      ])
  })

  it('refuses a removal that stops etcd, also with force', () => {
    expect(plan(withStopped, leave, { hosts: ['s2'], force: true }).problems.join()).toMatch(
      /1 of 2 etcd members would work, and 2 are needed; not working: s3/,
    )
    expect(plan(withStopped, leave, { hosts: ['s3'] }).problems).toEqual([])
  })
})

describe('a drain', () => {
  const policy = (name: 'always' | 'never') => ({ drain: { policy: name, options: {} } })

  it.each<[string, string, Partial<Host>, boolean]>([
    ['happens for a new minor release', 'v1.34.1+k3s1', {}, true],
    ['does not for a patch release', 'v1.33.2+k3s1', {}, false],
    ['does with the policy always', 'v1.33.2+k3s1', { spec: policy('always') }, true],
    ['does not with the policy never', 'v1.34.1+k3s1', { spec: policy('never') }, false],
    ['does not without a kubelet', 'v1.34.1+k3s1', { spec: { kubelet: false } }, false],
    ['does not on a stopped node', 'v1.34.1+k3s1', { is: 'stopped' }, false],
  ])('%s', (_, to, host, drains) => {
    expect(turnOf(plan(cluster([{ name: 's1', ...host }, 's2']), upgrade(to)), 's1').drain).toBe(drains)
  })

  it('does not happen on the only node', () => {
    expect(turnOf(plan(cluster(['s1']), upgrade('v1.34.1+k3s1')), 's1').drain).toBe(false)
  })

  it('is announced with the pods that hold it up', () => {
    const row = (name: string, owner: string, phase = 'Running') =>
      ({
        kind: 'Pod',
        metadata: {
          name,
          namespace: 'shop',
          labels: { app: 'db' },
          ownerReferences: owner ? [{ kind: owner }] : [],
        },
        spec: { nodeName: 'a1' },
        status: { phase },
      }) as const
    const budget = (name: string, disruptionsAllowed: number) => ({
      ...{
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget' as const,
        metadata: { name, namespace: 'shop' },
      },
      ...{ spec: { selector: { matchLabels: { app: 'db' } } }, status: { disruptionsAllowed } },
    })
    const rows = [
      row('db-0', 'StatefulSet'),
      row('log', 'DaemonSet'),
      row('job', '', 'Succeeded'),
      row('bare', '', 'Pending'),
    ]
    const given = cluster(['s1', 'a1'], { pods: heldPodsOf(rows, [budget('db', 0), budget('loose', 1)]) })
    expect(plan(given, { action: 'reboot', stops: 'pods', drain: true }).warnings).toEqual([
      'a1 has pods without a controller (shop/bare): the drain will fail',
      expect.stringMatching(
        /Budget (shop\/)?db allows no disruption now: it will block the drain of a1 \(pod shop\/db-0\)/,
      ),
    ])
    const removal = (force: boolean) =>
      plan(given, { ...leave, drain: true }, { hosts: ['a1'], force }).warnings.join()
    expect(removal(false)).toContain('it will block the drain of a1')
    expect(removal(true)).toContain('no disruption now: force removes a1 anyway')
  })

  it('needs the pods, which an idle plan does not read', () => {
    const { spec, state } = cluster(['s1', 'a1'])
    const unread = { spec, state: { ...state, pods: undefined, volumes: undefined } }
    expect(plan(unread, upgrade('v1.34.1+k3s1')).needs).toEqual(['pods'])
    expect(plan(unread, leave, { hosts: ['a1'] }).needs).toEqual(['volumes'])
    expect(plan(unread, restart).needs).toEqual([])
  })
})

describe('releases', () => {
  it.each([
    ['v1.35.0+k3s1', ['s1'], /skip a minor/],
    ['v1.32.9+k3s1', ['s1'], /cannot go back/],
    ['v1.34.1+k3s1', ['a1'], /Upgrade the servers first/],
  ])('refuse %s on %j', (to, hosts, problem) => {
    expect(plan(cluster(['s1', 'a1']), upgrade(to), { hosts }).problems.join()).toMatch(problem)
  })

  it('refuse an upgrade while the release of a server is unknown', () => {
    const given = cluster(['s1', { name: 's2', is: 'lost', node: null }, 'a1'])
    expect(plan(given, upgrade('v1.33.2+k3s1')).problems.join()).toMatch(
      /version of server s2 cannot be read/,
    )
    expect(plan(given, upgrade(release)).problems).toEqual([])
  })

  it('include that of an agentless server outside the run', () => {
    const given = cluster([{ name: 's1', release: 'v1.32.1+k3s1', node: null }, 'a1'])
    expect(plan(given, upgrade('v1.33.2+k3s1'), { hosts: ['a1'] }).problems.join()).toMatch(
      /newer than v1.32.1/,
    )
  })
})

describe('volumes', () => {
  const volumes = [volumeOn('a1')]

  it('are lost with a reinstalled host that takes the name of their node', () => {
    const given = cluster(['s1', { name: 'a1', is: 'new', node: {} }, { name: 'a2', is: 'new', node: {} }], {
      volumes,
    })
    expect(plan(given, { action: 'join' }, { hosts: ['a1'] }).problems.join()).toContain('shop/a1 on a1')
    expect(plan(given, { action: 'join' }, { hosts: ['a2'] }).problems).toEqual([])
  })

  it('of Longhorn without replicas need consent if a node leaves', () => {
    const given = cluster(['s1', 'a1'], {
      volumes: [{ ...volumeOn(), claim: 'shop/media', kind: 'longhorn', unlocated: true }],
    })
    expect(plan(given, { action: 'wipe' }, { hosts: ['a1'] }).problems.join()).toMatch(
      /sharded: shop\/media.*evict.*discard/,
    )
    expect(plan(given, restart).problems).toEqual([])
  })

  it('are lost with the wipe of a host whose Node was deleted', () => {
    const given = cluster(['s1', { name: 'a1', node: null }], { volumes })
    expect(plan(given, { action: 'wipe' }, { hosts: ['a1'] }).problems.join()).toContain('shop/a1 on a1')
    expect(plan(given, { action: 'wipe' }, { hosts: ['a1'], discardVolumes: true })).toMatchObject({
      problems: [],
      warnings: [expect.stringContaining('these volumes are lost: shop/a1 on a1. Delete their PVCs')],
    })
  })
})

it('refuses a host of another cluster, and a host in another role', () => {
  const given = cluster([
    's1',
    { name: 's2', state: { role: 'agent' } },
    { name: 'a1', state: { foreign: 'a1 has another CA' } },
  ])
  expect(plan(given, restart, { hosts: ['a1'] }).problems).toEqual([
    expect.stringContaining('a1 has another CA'),
  ])
  expect(plan(given, { action: 'none' }, { converges: true }).problems).toEqual([
    expect.stringContaining('s2 is installed as agent and cannot become a server'),
  ])
  expect(plan(given, restart, { hosts: ['s2'] }).problems).toContainEqual(
    expect.stringContaining('s2 is installed as agent'),
  )
})

it('asks only a server that is up about a node', () => {
  const etcdOnly = { api: false }
  const { spec, state } = cluster([
    { name: 's1', is: 'new', spec: etcdOnly },
    { name: 's2', is: 'new' },
    { name: 'a1', is: 'new' },
  ])
  const changes = spec.nodes.map(({ host }) => ({ host, action: host === 's1' ? 'create' : 'join' }) as const)
  const planned = planOf(spec, state, { phases: [{ name: 'own', changes }] })
  expect(spec.nodes.map(({ host }) => turnOf(planned, host).wait?.host)).toEqual([undefined, 's2', 's2'])
})

it('does not let a run do more than its turn', () => {
  const turn = (change: Parameters<typeof plan>[1]) => turnOf(plan(cluster(['s1']), change), 's1')
  const due = { host: 's1', ...restart }
  expect(kubeExceedsTurn(due, turn(restart))).toBe(false)
  expect(kubeExceedsTurn({ host: 's1', action: 'wait' }, turn(restart))).toBe(false)
  expect(kubeExceedsTurn(due, turn({ action: 'start' }))).toBe(true)
  expect(kubeExceedsTurn(due, turn({ ...restart, keepsKubelet: true }))).toBe(true)
})

describe('an unfinished restore', () => {
  const given = cluster([
    { name: 's1', state: { restoring: true } },
    ...['s2', 's3', 'a1'].map((name): Host => ({ name, is: 'stopped' })),
  ])
  const exempt = 'no server answers'

  it.each(['start', 'restart', 'reboot'] as const)('refuses a %s of servers with the old data', (action) => {
    expect(plan(given, { action, exempt }).problems).toEqual([
      expect.stringMatching(/^a restore is unfinished on s1, and the old data of s2, s3 could/),
    ])
    expect(plan(given, { action, exempt }, { hosts: ['s1', 'a1'] }).problems).toEqual([])
  })

  it.each(['restore', 'stop'] as const)('allows a %s', (action) => {
    expect(plan(given, { action, exempt }).problems).toEqual([])
  })
})

describe('an etcd member whose host has another address', () => {
  const at = (name: string, used: string, own: string, more: Partial<Host> = {}): Host => ({
    ...{ name, node: { addresses: [used, name] }, state: { addresses: [own] } },
    ...more,
  })
  const refusal = [expect.stringMatching(/^s1 no longer has 10.0.0.1, the address of its etcd member/)]
  const moved = cluster([at('s1', '10.0.0.1', '10.0.0.9'), at('a1', '10.0.0.2', '10.0.0.8')])

  it('is neither restarted nor taken as converged', () => {
    expect(plan(moved, restart).problems).toEqual(refusal)
    expect(plan(moved, { action: 'none' }, { converges: true }).problems).toEqual(refusal)
  })

  it.each(['restore', 'stop', 'snapshot'] as const)('allows a %s', (action) => {
    expect(plan(moved, { action }).problems).toEqual([])
  })

  it('may have the address of the inventory on its loopback interface, unless another host has it', () => {
    const pinned = at('s1', '10.0.0.1', '10.0.0.9', { spec: { addresses: ['10.0.0.1'] } })
    expect(plan(cluster([pinned]), restart).problems).toEqual([])
    expect(plan(cluster([pinned, at('a1', '10.0.0.2', '10.0.0.1')]), restart).problems).toEqual(refusal)
  })
})

it('warns of a removed API with the servers that counted it, and of a server without metrics', () => {
  const { spec, state } = cluster(servers)
  const start = 'process_start_time_seconds 1.7e+09\n'
  const used =
    'apiserver_requested_deprecated_apis{group="",removed_release="1.34",resource="a",version="v1"} 1'
  const metrics = [start, start + used, ''].map((text, at) => ({ host: servers[at]!, text }))
  expect(plan({ spec, state: { ...state, metrics } }, upgrade('v1.34.1')).warnings).toEqual([
    'v1.34.1 removes a of v1, which a client has requested (counted by s2 since 2023-11-14 22:13 UTC): update that client first',
    'the metrics of s3 cannot be read, so clients may use APIs that v1.34.1 removes',
  ])
  const unread = { spec, state: { ...state, metrics: undefined } }
  expect(['v1.34.1', 'v1.33.9'].map((to) => plan(unread, upgrade(to)).needs)).toEqual([['metrics'], []])
})
