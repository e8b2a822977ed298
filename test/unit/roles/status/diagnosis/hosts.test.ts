import { describe, expect, it } from 'vitest'
import { explainFailure } from '../../../../../roles/lib/k3s/service/failures.js'
import {
  apiDown,
  causes,
  commands,
  crashing,
  diagnosed,
  disk,
  type Fault,
  kubeadm,
  member,
  moved,
  pods,
  stopped,
} from './faults.js'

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

it('reports a node as starting, and blames no firewall, until its start is overdue', () => {
  const blocked = [{ host: 's2', address: '10.0.0.2', port: '6443' }]
  const after = (seconds: number) =>
    causes({ s2: { service: 'activating', probe: { startedSecondsAgo: seconds } }, a1: { blocked } })
  expect([after(2), after(60)]).toEqual([['starting'], ['port']])
})
