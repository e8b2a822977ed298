import { expect, it } from 'vitest'
import { k3sGivenAuthorities } from '../../../../roles/k3s_certificates/functions/certificates.js'
import { k3sRestoredNodes, k3sRestoreProgress } from '../../../../roles/k3s_restore/functions/progress.js'
import { kubeHoldsServer } from '../../../../roles/kube_remove/functions/members.js'
import {
  kubeFailedDrains,
  kubeIsUnstoppable,
  kubeRemovalCordons,
  kubeRemovalOutcome,
} from '../../../../roles/kube_remove/functions/outcome.js'
import { kubeadmResumesRebuild } from '../../../../roles/kubeadm_backup/functions/restore.js'
import { kubeHostProbe } from '../../../../roles/node_prep/functions/probe.js'

it('a removal owns its own cordons and those of an interrupted removal, but not those of the user', () => {
  const labels = { 'tsplay.dev/cordoned': 'removal' }
  const leave = [
    { name: 'open', cordoned: false },
    { name: 'user', cordoned: true },
    { name: 'resumed', cordoned: true, labels },
  ]
  const nodes = [
    ...leave,
    { name: 'stays', cordoned: true, labels },
    { name: 'marked', cordoned: false, labels },
  ]
  expect(kubeRemovalCordons({ nodes, leave }, leave)).toEqual({
    own: ['open', 'resumed'],
    abandoned: ['stays', 'marked'],
  })
})

it('a failed drain keeps its node, unless the removal is forced', () => {
  const results = [
    { item: { name: 'a' } },
    { item: { name: 'b' }, failed: true, msg: 'a budget\nkubectl printed: x' },
  ]
  expect(kubeFailedDrains({ results }, false)).toEqual({ names: ['b'], reasons: ['b (a budget)'] })
  expect(kubeFailedDrains({ results }, true).names).toEqual([])
})

it('a failed drain does not keep a node that has gone down', () => {
  const results = ['a', 'b', 'c', 'd'].map((name) => ({ item: { name }, failed: true }))
  const readiness = [
    { item: 'a', seen: 'v1.34.3 MemoryPressure=False Ready=True' },
    { item: 'b', seen: 'v1.34.3 MemoryPressure=Unknown Ready=Unknown' },
    { item: 'c', seen: 'v1.34.3 MemoryPressure=False Ready=False' },
    { item: 'd', seen: 'kubectl fails: connection refused' },
  ]
  expect(kubeFailedDrains({ results }, false, { results: readiness }).names).toEqual(['a', 'd'])
})

it.each([
  ['v1.34.3 Ready=True', true],
  ['kubectl fails: connection refused', true],
  ['', true],
  ['v1.34.3 Ready=Unknown', false],
  ['the cluster has no node a', false],
])('an unreachable host may still run its node until the cluster shows it as down: %s', (seen, expected) => {
  expect(kubeIsUnstoppable({ ready: true }, { unreachable: true }, { seen })).toBe(expected)
  expect(kubeIsUnstoppable({ ready: false }, { unreachable: true }, { seen })).toBe(false)
  expect(kubeIsUnstoppable({ ready: true }, {}, { seen })).toBe(false)
})

it('the nodes that were not removed are uncordoned', () => {
  const names = ['a', 'b', 'c']
  const leave = names.map((name) => ({ name })) as never
  const output = {
    nodes: [
      { name: 'a', outcome: 'gone', reason: null },
      { name: 'b', outcome: 'absent', reason: null },
      { name: 'c', outcome: 'kept', reason: '(no quorum)' },
    ],
  } as const
  expect(kubeRemovalOutcome(leave, names, output, false)).toMatchObject({
    names: ['a', 'b'],
    reasons: ['c (no quorum)'],
    uncordon: ['c'],
  })
  expect(kubeRemovalOutcome(leave, names, undefined, false).uncordon).toEqual(names)
  expect(kubeRemovalOutcome(leave, names, undefined, true).names).toEqual(names)
})

it('a restore ignores the progress of another restore', () => {
  const hostvars = {
    s1: { k3s_restore_state: { text: 'now reset 17\n' } },
    s2: { k3s_restore_state: { text: 'earlier aside 3\n' } },
    s3: {},
  }
  expect(k3sRestoreProgress('now', Object.keys(hostvars), hostvars)).toEqual({
    s1: { stage: 'reset', began: '17' },
  })
})

it('a restore begins again if only the other servers have kept their records', () => {
  const hostvars = { s1: {}, s2: { k3s_restore_state: { text: 'now aside 17\n' } } }
  expect(k3sRestoreProgress('now', Object.keys(hostvars), hostvars)).toEqual({})
})

it('a stale Node is not certain while an unread host may own it', () => {
  const listed = {
    nodes: ['one', 'a1', 'old'].map((name) => ({ kind: 'Node' as const, metadata: { name } })),
  }
  const hostvars = { s1: { k3s_restore_node_name: 'one' }, A1: {}, a2: {} }
  const hosts = Object.keys(hostvars).map((name) => ({ name, server: false, agent: true, addresses: [] }))
  expect(k3sRestoredNodes(listed, hosts.slice(0, 2), hostvars)).toMatchObject({
    stale: ['old'],
    is_certain: true,
  })
  expect(k3sRestoredNodes(listed, hosts, hostvars).is_certain).toBe(false)
})

it('new CAs are taken from the subdirectory tls, and an agent compares only its two', () => {
  const files = [
    'client-ca.crt',
    'tls/server-ca.crt',
    'tls/server-ca.key',
    'tls/etcd/peer-ca.crt',
    'tls/other.crt',
  ]
  const paths = files.map((name) => ({ path: `/ca/${name}` }))
  expect(k3sGivenAuthorities('/ca', paths, false)).toMatchObject({
    dir: '/ca/tls',
    names: ['server-ca.crt', 'server-ca.key', 'etcd/peer-ca.crt'],
    certificates: ['server-ca.crt'],
  })
})

it('the probe of a host tells loadable modules from those of another kernel', () => {
  const lines = [
    'missing a',
    'loadable a',
    'loadable b',
    'missing c',
    'elsewhere c',
    'sysctl x 1 2',
    'sysctl y ',
  ]
  expect(kubeHostProbe({ stdout_lines: lines })).toMatchObject({
    to_load: ['a'],
    unavailable: ['c'],
    needs_other_kernel: true,
    outdated_sysctls: ['x', 'y'],
    original_sysctls: ['sysctl x 1 2'],
  })
})

it.each([
  ['all members work', [], [], true, false],
  ['the others have no quorum without it', [], [], false, true],
  ['another member is down', ['s5'], [], true, true],
  ['another member has just stopped', [], ['s5'], true, true],
  ['the leaving server is down itself', ['s1'], [], true, false],
])(
  'a leaving server of five keeps running only if etcd may need it: %s',
  (_, down, stopped, stop_first, holds) => {
    const nodes = ['s1', 's2', 's3', 's4', 's5'].map((host) => {
      const ready = !(down as string[]).includes(host)
      return { host, etcd: true, ready, voter: ready }
    })
    const hosts = Object.fromEntries(
      nodes.map(({ host }) => [host, { running: !(stopped as string[]).includes(host) }]),
    )
    expect(kubeHoldsServer(nodes[0], { nodes, stop_first }, { hosts })).toBe(holds)
    expect(kubeHoldsServer({ etcd: false, ready: true }, { nodes, stop_first }, { hosts })).toBe(false)
  },
)

it.each([
  ['a temporary cluster and an empty server', { state: {} }, true],
  ['a temporary cluster and a server with data', { state: {}, has_data: true }, false],
  [
    'a temporary cluster and a server that the restore has stopped',
    { state: { begun: 'restore' }, holds_ports: true },
    false,
  ],
  ['a temporary cluster and an unread server', undefined, false],
])(
  'a restore of kubeadm resumes its rebuild only where no server has other data: %s',
  (_, other, resumes) => {
    const temporary = { state: { rebuilding: 'yes' }, holds_ports: true, has_data: true }
    const hostvars = { s1: { facts: { kubeadm: temporary } }, s2: { facts: other && { kubeadm: other } } }
    expect(kubeadmResumesRebuild(['s1', 's2'], hostvars as never)).toBe(resumes)
    expect(kubeadmResumesRebuild(['s2'], hostvars as never)).toBe(false)
  },
)
