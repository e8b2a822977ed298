import { describe, expect, it } from 'vitest'
import { explainFailure } from '../../../../roles/lib/k3s/service/failures.js'
import { diagnose } from '../../../../roles/lib/status/diagnosis/diagnose.js'
import { diagnosisLines, plainLine } from '../../../../roles/lib/status/diagnosis/text.js'
import {
  backupOption,
  type Case,
  type Patient,
  type Step,
} from '../../../../roles/lib/status/diagnosis/types.js'
import { strayPods } from '../../../../roles/lib/status/network/stray-pods.js'
import type { HostProbe } from '../../../../roles/lib/status/probe.js'

type Fault = Partial<Omit<Patient, 'probe' | 'node'>> & {
  probe?: Partial<HostProbe>
  node?: Partial<NonNullable<Patient['node']>>
}

const member = { revision: '1', hasLeader: true, alarms: [], sizeKib: 2048, usedKib: 1024 }
const disk = { path: '/', mount: '/', usedKib: 50_000, freeKib: 50_000, inodes: { used: 50, free: 950 } }
const pods = (...down: string[]) =>
  ['etcd', 'kube-apiserver'].map((name) => ({ name, runs: !down.includes(name), edited: false, error: null }))

/** Diagnoses three servers and an agent. A host whose fault is null is unreachable. */
function diagnosed(faults: Record<string, Fault | null>, more: Partial<Case> = {}) {
  const { distribution = 'k3s', members = ['s1', 's2', 's3'], answered = 's1' } = more
  const names = [...(members.length > 0 ? members : ['s1']), 'a1']
  const hosts = names.flatMap((host): Patient[] => {
    if (faults[host] === null) return []
    const { probe, node, ...fault } = faults[host] ?? {}
    const server = host !== 'a1'
    const healthy = {
      ...{ disks: [disk], addresses: ['10.0.0.9'], configured: [], runtime: null, restarts: 0 },
      log: { cause: null, errors: [] },
      components: server && distribution === 'kubeadm' ? pods() : [],
      etcd: server ? { ...member, hasLeader: answered !== null } : null,
    }
    const healthyNode = {
      internal: ['10.0.0.9'],
      ready: false,
      diskPressure: false,
      cordoned: false,
      cordonedFor: null,
    }
    return [
      {
        ...{ host, name: host, server, unit: distribution === 'k3s' ? 'k3s' : 'kubelet', service: 'active' },
        ...{ installed: 'v1.34.2', wanted: 'v1.34.2', address: null, pinned: [], clockMs: 0, expires: 2000 },
        apiError: server && answered === null ? 'connection refused' : null,
        ...fault,
        probe: { ...healthy, ...probe },
        node: answered === null ? null : { ...healthyNode, ...node },
      },
    ]
  })
  const unreachable = names.filter((host) => faults[host] === null)
  return diagnose({
    distribution,
    members,
    answered,
    hosts,
    unreachable,
    tsplay: 'tsplay',
    cluster: 'shop',
    endpoint: 'balancer',
    timeout: 9,
    now: 1000,
    ...more,
  })
}

const causes = (...words: Parameters<typeof diagnosed>) => diagnosed(...words).map(({ cause }) => cause)
const commands = (steps: readonly Step[]) =>
  steps.flatMap(({ command }) => command?.replace('tsplay ', '') ?? [])
const [apiDown, kubeadm] = [{ answered: null }, { distribution: 'kubeadm' }] as const
const confirmedRestore = 'restore.yaml -e backup=DIRECTORY -e confirm=shop'
const stopped = { service: 'inactive', probe: { etcd: null } }
const crashing = { service: 'activating', probe: { restarts: 4 } }
const moved = { probe: { configured: [{ address: '10.0.0.1', source: 'its etcd member' }] } }

describe.each(['k3s', 'kubeadm'] as const)('%s', (distribution) => {
  it.each<[string[], Fault]>([
    [[], {}],
    [[], { clockMs: 29_000, probe: { disks: [{ ...disk, freeKib: 5000, inodes: null }] } }],
    [[], { pinned: ['fd00:0::1', '::'], probe: { addresses: ['10.0.0.9', 'fd00::1'] } }],
    [[], { probe: { ...moved.probe, addresses: [] } }],
    [['clock'], { clockMs: -31_000 }],
    [['disk'], { probe: { disks: [{ ...disk, freeKib: 2000 }] } }],
    [['disk'], { probe: { disks: [{ ...disk, freeKib: 5000 }] }, node: { diskPressure: true } }],
    [['inodes'], { probe: { disks: [{ ...disk, inodes: { used: 990, free: 10 } }] } }],
    [['address'], { node: { internal: ['10.0.0.1'] } }],
    [['runtime'], { ...crashing, probe: { runtime: { unit: 'crio', state: 'failed' } } }],
    [['certificates'], { ...crashing, expires: 999 }],
    [['clock', 'certificates'], { clockMs: 1e9, expires: 999 }],
    [['crash'], crashing],
    [['stopped'], stopped],
    [['cordoned'], { node: { cordoned: true } }],
    [['release'], { installed: 'v1.34.1' }],
  ])('finds %j in %j', (expected, fault) => {
    expect(causes({ a1: fault }, { distribution })).toEqual(expected)
  })

  it('blames the space alarm, and not the servers that it makes crash', () => {
    const s1 = { ...crashing, probe: { etcd: { ...member, alarms: ['NOSPACE'] } } }
    const found = diagnosed({ s1, s2: crashing }, { distribution })
    expect(found.map(({ steps }) => commands(steps))).toEqual([['backup.yaml -e defragment=true']])
  })

  it('shows the errors of an outage without a known cause', () => {
    const [found, ...others] = diagnosed({}, { distribution, ...apiDown })
    expect([found!.cause, others]).toEqual(['api', []])
    expect(found!.evidence).toContain('s2: etcd runs, but has no leader')
  })
})

describe('controllers that crash', () => {
  const log = { cause: null, errors: ['Error starting controllers'], crashing: true }

  it('are found between two crashes, although the API answers', () => {
    expect(causes({ s1: { probe: { log, restarts: 2, startedSecondsAgo: 1 } } })).toEqual(['crash'])
  })

  it('are not found in the log of a server that works again', () => {
    expect(causes({ s1: { probe: { log, restarts: 0 } } })).toEqual([])
    expect(causes({ s1: { probe: { log, restarts: 2, startedSecondsAgo: 200 } } })).toEqual([])
  })

  it('are not blamed on a firewall', () => {
    const refused = { ...explainFailure(['level=error msg="connection refused"']), indirect: true }
    const [found] = diagnosed({ s2: { ...crashing, probe: { restarts: 4, log: refused } } })
    expect([found!.cause, found!.evidence.join()]).toEqual(['crash', expect.not.stringContaining('firewall')])
  })

  it('may be ahead while their change is unproven', () => {
    const [found, ...others] = diagnosed({ s2: { probe: { hasUnprovenControllers: true } } })
    expect([found!.cause, commands(found!.steps), others]).toEqual(['unfinished', ['cluster.yaml'], []])
  })
})

describe('a damaged datastore', () => {
  const error = 'failed to open database: invalid database'
  const ofK3s = { ...crashing, probe: { etcd: null, log: explainFailure([`level=fatal ${error}`]) } }
  const ofKubeadm = {
    probe: { etcd: null, components: [{ name: 'etcd', runs: false, edited: false, error }] },
  }
  const [rejoin, backup] = [['remove-node.yaml -e node=s2', 'cluster.yaml'], [confirmedRestore]]

  it.each([
    ['one k3s server', { s2: ofK3s }, {}, rejoin],
    ['one kubeadm server', { s2: ofKubeadm }, kubeadm, rejoin],
    [
      'the first k3s server',
      { s1: ofK3s },
      { answered: 's2' },
      ['remove-node.yaml -e node=s1', 'cluster.yaml'],
    ],
    [
      'the first kubeadm server',
      { s1: ofKubeadm },
      { ...kubeadm, answered: 's2' },
      ['remove-node.yaml -e node=s1', 'cluster.yaml'],
    ],
    ['the endpoint of k3s', { s2: ofK3s }, { endpoint: 's2' }, rejoin],
    ['the endpoint of kubeadm', { s2: ofKubeadm }, { ...kubeadm, endpoint: 's2' }, [confirmedRestore]],
    ['most k3s servers', { s1: ofK3s, s2: ofK3s }, apiDown, ['restore.yaml -e from=s3 -e confirm=shop']],
    ['all k3s servers', { s1: ofK3s, s2: ofK3s, s3: ofK3s }, apiDown, backup],
    ['most kubeadm servers', { s1: ofKubeadm, s2: ofKubeadm }, { ...kubeadm, ...apiDown }, backup],
  ])('of %s has one repair', (_, faults, more, expected) => {
    expect(diagnosed(faults, more).map(({ steps }) => commands(steps))).toEqual([expected])
  })

  it('is not restored while stopped members can form the quorum', () => {
    const found = diagnosed({ s1: stopped, s2: ofK3s }, apiDown)
    expect(found.flatMap(({ steps }) => commands(steps))).toEqual(['start.yaml'])
  })

  it('is not reported for a server that works again', () => {
    expect(causes({ s2: { probe: { log: ofK3s.probe.log } } })).toEqual([])
  })

  it('is not reported for a later stop or crash', () => {
    const log = explainFailure([`level=fatal ${error}`, 'level=fatal msg="something else"'])
    expect(causes({ s2: { ...ofK3s, service: 'inactive' } })).toEqual(['stopped'])
    expect(causes({ s2: { ...crashing, probe: { log } } })).toEqual(['crash'])
  })
})

describe('the quorum', () => {
  it('comes back by a start, so no reset is offered', () => {
    const [found, ...others] = diagnosed({ s1: crashing, s2: stopped, s3: null, a1: crashing }, apiDown)
    expect([found!.cause, commands(found!.steps), found!.otherwise, others]).toEqual([
      'quorum',
      ['start.yaml'],
      [],
      [],
    ])
  })

  it.each([
    ['k3s', 'restore.yaml -e from=s2 -e lost=s1,s3 -e delete_stale=true -e confirm=shop'],
    ['kubeadm', confirmedRestore],
  ] as const)('of %s is forced only if the hosts cannot boot', (distribution, command) => {
    const [found] = diagnosed({ s1: null, s3: null }, { distribution, ...apiDown })
    expect([found!.steps[0]!.text, commands(found!.steps)]).toEqual([
      expect.stringMatching(/^Boot s1, s3/),
      [],
    ])
    expect(commands(found!.otherwise)).toEqual([command])
  })

  it('is not lost if a member has a leader, or the other members are outside the run', () => {
    expect(causes({ s1: null, s2: { probe: { etcd: member } }, s3: null }, apiDown)).toEqual(['api'])
    expect(causes({ s1: stopped }, apiDown)).toEqual(['stopped'])
  })

  it('with kubeadm depends on etcd, and not on the kubelet', () => {
    expect(causes({ s1: stopped, s2: stopped }, { ...kubeadm, ...apiDown })).toEqual(['stopped'])
    const down = { ...stopped, probe: { etcd: null, components: pods('etcd') } }
    const found = diagnosed({ s1: down, s2: down }, { ...kubeadm, ...apiDown })
    expect(found.map(({ cause, steps }) => [cause, commands(steps)])).toEqual([['quorum', ['cluster.yaml']]])
  })
})

it.each<[string, Partial<Case>, string[]]>([
  ['a1', {}, ['timeout 3 service k3s restart || true', 'cluster.yaml']],
  ['s1', { members: [] }, ['service k3s restart', 'cluster.yaml']],
  ['s2', {}, ['remove-node.yaml -e node=node/s2', 'cluster.yaml']],
  ['s2', apiDown, []],
  ['s1', { members: ['s1'], ...apiDown }, ['restore.yaml -e from=s1 -e confirm=shop', 'cluster.yaml']],
  ['s1', { members: ['s1'] }, ['restore.yaml -e from=s1 -e confirm=shop', 'cluster.yaml']],
  ['s1', { answered: 's2' }, ['remove-node.yaml -e node=node/s1', 'cluster.yaml']],
  ['s2', kubeadm, ['remove-node.yaml -e node=node/s2', 'cluster.yaml']],
  ['s2', { ...kubeadm, endpoint: 's2' }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
  ['s2', { ...kubeadm, endpoint: '10.0.0.1' }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
  ['a1', kubeadm, ['remove-node.yaml -e node=node/a1', 'cluster.yaml']],
  ['s1', { ...kubeadm, members: ['s1'], ...apiDown }, ['reset.yaml', 'cluster.yaml', confirmedRestore]],
])('%s of %j gets its old address back, or else %j', (host, more, expected) => {
  const [found] = diagnosed({ [host]: moved }, more)
  expect(found!.summary).toBe(`the address of ${host} changed from 10.0.0.1 to 10.0.0.9`)
  expect([commands(found!.steps), commands(found!.otherwise)]).toEqual([[], expected])
})

it('restarts a moved k3s agent whose old address another node uses', () => {
  const holder = { probe: { addresses: ['10.0.0.1'] }, node: { internal: ['10.0.0.1'] } }
  expect(commands(diagnosed({ a1: moved, s1: holder })[0]!.steps)).toEqual([
    'timeout 3 service k3s restart || true',
    'cluster.yaml',
  ])
  expect(commands(diagnosed({ s2: moved, s1: holder })[0]!.steps)).toEqual([])
})

it('takes a moved node down before its removal, because its drain would not end', () => {
  const [found] = diagnosed({ a1: { ...moved, node: { ready: true } } }, kubeadm)
  expect(commands(found!.otherwise).join('; ')).toMatch(
    /^service kubelet stop; kubectl .* wait .*node\/a1.*; remove-node/,
  )
})

it('waits for a component that has only lost its lease', () => {
  const components = [{ name: 'kube-scheduler', runs: false, edited: false, error: '"Leaderelection lost"' }]
  expect(diagnosed({ s2: { probe: { components } } }, kubeadm)[0]!.steps).toMatchObject([{ command: null }])
})

it('names etcd, and not the API server that depends on it', () => {
  const found = diagnosed({ s2: { probe: { components: pods('etcd', 'kube-apiserver') } } }, kubeadm)
  expect(found.map(({ summary }) => summary)).toEqual(['etcd does not run on s2'])
})

it('suspects the clock of the controller if all hosts agree', () => {
  const [found] = diagnosed({ s1: { clockMs: 60_000 }, a1: { clockMs: 61_000 } }, { members: ['s1'] })
  expect(found!.summary).toBe('the clock of a1, s1, or that of this machine, is wrong')
})

it('prints the inventory line after an interrupted upgrade with -e, and no restore', () => {
  expect(diagnosisLines(diagnosed({ s1: { installed: 'v1.35.0' } })).map(plainLine)).toEqual([
    'cause: the upgrade is unfinished: the version of s1 is newer than that of the inventory',
    '  s1 has v1.35.0, the inventory v1.34.2',
    '  next:',
    '    1. Set k3s_version: v1.35.0 in the inventory',
    '    2. Upgrade the older nodes',
    '       upgrade.yaml',
  ])
})

describe('the network', () => {
  const blocked = { blocked: [{ host: 's2', address: '10.0.0.2', port: '2380' }] }

  it('a blocked port comes before the crash that it causes', () => {
    const [found, ...others] = diagnosed({ s1: { ...blocked, ...crashing } })
    expect([found!.summary, others]).toEqual(['a firewall or a route blocks 2380/tcp between s1, s2', []])
  })

  it('the ports of a host with a changed address are not reported', () => {
    expect(causes({ s1: blocked, s2: moved })).toEqual(['address'])
  })

  it('a failed check of the pod network is repeated', () => {
    expect(commands(diagnosed({ a1: { checksNetwork: true, node: { unchecked: true } } })[0]!.steps)).toEqual(
      ['cluster.yaml'],
    )
  })

  it('a failed check does not count once the check is off', () => {
    expect(causes({ a1: { checksNetwork: false, node: { unchecked: true } } })).toEqual([])
  })
})

describe('a host that a run has left halfway', () => {
  const leaving = { node: { cordoned: true, cordonedFor: 'removal' } }
  const old = { installed: 'v1.34.1' }

  it.each<[Record<string, Fault>, Partial<Case>, string, string]>([
    [{}, { halfway: { a1: 'start' } }, 'the join or restart of a1 is', 'cluster.yaml'],
    [{ a1: stopped }, { halfway: { a1: 'start' } }, 'the join or restart of a1 is', 'cluster.yaml'],
    [{ a1: leaving }, {}, 'the removal of a1 is', 'cluster.yaml'],
    [
      { a1: { ...stopped, ...leaving } },
      { halfway: { a1: 'removal' } },
      'the removal of a1 is',
      'cluster.yaml',
    ],
    [
      {},
      { halfway: { a2: 'removal' }, spare: ['a2'] },
      'the removal of a2 is',
      'remove-node.yaml -e node=host/a2',
    ],
    [{}, { halfway: { s1: 'upgrade' } }, 'the upgrade is', 'upgrade.yaml'],
    [{ a1: stopped }, { halfway: { a1: 'restore' } }, 'a restore is', 'cluster.yaml'],
    [{ a1: old }, {}, 'the upgrade is', 'upgrade.yaml'],
  ])('is named, and its first command ends that: %#', (faults, more, name, command) => {
    const found = diagnosed(faults, more)
    expect(found.map(({ summary }) => summary)).toEqual([expect.stringContaining(`${name} unfinished`)])
    expect(commands(found[0]!.steps)).toEqual([command])
  })

  it('has only the fault that stops its start', () => {
    expect(causes({ a1: crashing }, { halfway: { a1: 'start' } })).toEqual(['crash'])
  })

  it('is only stopped if its node is not leaving', () => {
    expect(causes({ a1: stopped }, { halfway: { a1: 'removal' } })).toEqual(['stopped'])
  })
})

describe('an unfinished restore', () => {
  const restoring = { probe: { restoring: true } }

  it.each([
    [{ s1: { ...stopped, probe: { etcd: null, restoring: true } }, s2: stopped, s3: stopped }, apiDown],
    [{ s1: restoring, s2: stopped, s3: stopped, a1: stopped }, {}],
  ])('replaces the advice to start the servers', (faults, more) => {
    expect(causes(faults, more)).toEqual(['restore'])
  })

  it('is reported although all nodes run', () => {
    expect(causes({ s1: restoring })).toEqual(['restore'])
  })
})

it.each([
  ['a version', 'v1.34.2'],
  ['a channel', null],
])('names the upgrade that a skipped node lacks, if the inventory sets %s', (_, wanted) => {
  const a1 = { installed: 'v1.34.1', wanted, node: { ready: true, lacks: 'settings' as const } }
  expect(diagnosed({ a1 }).find(({ cause }) => cause === 'skipped')?.evidence).toEqual([
    'a1 lacks the upgrade from v1.34.1 to v1.34.2; the inventory changes since that run',
  ])
})

it('reports a node as starting, and blames no firewall, until its start is overdue', () => {
  const blocked = [{ host: 's2', address: '10.0.0.2', port: '6443' }]
  const after = (seconds: number) =>
    causes({ s2: { service: 'activating', probe: { startedSecondsAgo: seconds } }, a1: { blocked } })
  expect([after(2), after(60)]).toEqual([['starting'], ['port']])
})

it.each([
  [null, undefined, { backup: 'DIRECTORY' }],
  [null, { time: null, has_token: false }, { snapshot: 'latest', snapshot_token_file: 'FILE' }],
  ['b/2027-01-01T000000Z', { time: Date.UTC(2027, 0, 2) / 1000, has_token: true }, { snapshot: 'latest' }],
  [
    'b/2027-01-03T000000Z',
    { time: Date.UTC(2027, 0, 2) / 1000, has_token: true },
    { backup: 'b/2027-01-03T000000Z' },
  ],
])('a restore takes the newer of the backup %s and the bucket %j', (backup, snapshot, options) => {
  expect(backupOption({ backup, snapshot } as Case)).toEqual(options)
})

it.each([
  [null, [/stay off/, /Restore/], { snapshot: 'latest' }],
  ['K10ab::', [/stay off/, /K10ab::server:TOKEN into FILE/, /Restore/], { snapshot_token_file: 'FILE' }],
])('agents that need the token prefix %s get a restore that accepts them', (token_prefix, texts, options) => {
  const machines = [
    { host: 's1', server: true, condition: 'new', node: null },
    { host: 'a1', server: false, condition: 'orphaned', node: null },
  ] as const
  const assessment = { machines, unlisted: [], members: null, needsRestore: false }
  const snapshot = { time: 1, has_token: true, token_prefix }
  const [first] = diagnosed({}, { ...apiDown, members: [], hosts: [], assessment, snapshot })
  expect(first!.steps.map(({ text }) => text)).toEqual(texts.map((text) => expect.stringMatching(text)))
  expect(first!.steps.at(-1)!.run!.options).toMatchObject(options)
})

describe('addresses', () => {
  const pod = (name: string, podIP: string, spec = {}, phase = 'Running') => ({
    ...{ kind: 'Pod', metadata: { name, namespace: 'shop' } },
    ...{ spec: { nodeName: 'a1', ...spec }, status: { phase, podIP } },
  })

  it('names only the running pods outside the subnets of their nodes', () => {
    const pods = strayPods([
      { kind: 'Node', metadata: { name: 'a1' }, spec: { podCIDRs: ['10.42.5.0/24', 'fd00:5::/64'] } },
      ...[pod('db', '10.42.1.16'), pod('web', '10.42.5.2'), pod('six', 'fd00:5::2')],
      ...[pod('host', '10.0.0.9', { hostNetwork: true }), pod('job', '10.42.1.3', {}, 'Succeeded')],
      pod('orphan', '10.42.1.4', { nodeName: 'gone' }),
    ])
    const [found] = diagnosed({}, { strayPods: pods })
    expect([found!.cause, found!.hosts]).toEqual(['pod-address', ['a1']])
    expect(commands(found!.steps)).toEqual(['k3s kubectl -n shop delete pod db'])
  })

  it("repairs tsplay's own table before it blames another firewall", () => {
    const blocked = [{ host: 's1', address: '10.0.0.1', port: '6443' }]
    const [found] = diagnosed({ a1: { blocked }, s1: { table: { subjects: ['api'], is_on_trial: false } } })
    expect(found!.evidence.at(-1)).toContain('tsplay-web')
    expect(found!.steps[0]!.command).toBe('tsplay cluster.yaml')
  })

  it('blames a dead address of a server only while the API answers elsewhere', () => {
    const faults = { a1: { deadServer: { address: '10.0.0.7', isEndpoint: false } } }
    expect(causes(faults)).toEqual(['server-address'])
    expect(causes(faults, apiDown)).not.toContain('server-address')
  })
})
