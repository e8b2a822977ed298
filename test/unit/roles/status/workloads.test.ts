import { describe, expect, it } from 'vitest'
import {
  kubeAwaitedClaims,
  kubeAwaitedDirectories,
  kubeLostClaims,
} from '../../../../roles/kube_status/functions/workloads.js'
import { jobFrom } from '../../../../roles/lib/objects/state/jobs.js'
import { settingLines } from '../../../../roles/lib/plan/own-settings.js'
import { podsNotRunning } from '../../../../roles/lib/status/items.js'

const ready = (status: string) => ({ conditions: [{ type: 'Ready', status }] })
const node = (name: string, status: string) => ({
  kind: 'Node' as const,
  metadata: { name },
  status: ready(status),
})
const pod = (nodeName: string, { owner = 'ReplicaSet', isReady = 'True', phase = 'Running' } = {}) => ({
  kind: 'Pod' as const,
  metadata: { name: 'web', namespace: 'shop', ownerReferences: [{ kind: owner }] },
  spec: { nodeName, volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'orders' } }] },
  status: { phase, containerStatuses: [{ ready: true }], ...ready(isReady) },
})

it.each([
  ['on a working node', pod('up'), []],
  ['on a deleted node', pod('deleted'), ['lost']],
  ['on a silent node', pod('silent'), ['no report']],
  ['without the condition Ready', pod('up', { isReady: 'False' }), ['not ready']],
  ['that ends with its deleted node', pod('deleted', { owner: 'DaemonSet' }), []],
  ['that has finished on a deleted node', pod('deleted', { phase: 'Succeeded' }), []],
])('judges a pod %s, whatever its containers last reported', (_, item, states) => {
  const items = [node('up', 'True'), node('silent', 'Unknown'), item]
  expect(podsNotRunning(items).map(({ state }) => state)).toEqual(states)
})

describe('the volume of a Pending pod', () => {
  const waits = kubeAwaitedClaims([pod('a1', { phase: 'Pending' }), pod('a1')])
  const volume = (claim: string, path: string) =>
    ({ name: 'pv', claim, released: false, kind: 'node', path, nodes: ['a1'], keepers: ['a1'] }) as const
  const volumes = [volume('shop/orders', '/srv/orders'), volume('shop/unused', '/srv/unused')]
  const lost = (nodes: string[], missing: string[]) => {
    const host = { kube_node_name: 'a1', kube_missing_directories: { stdout_lines: missing } }
    return kubeLostClaims(['host'], { host } as never, waits, { volumes, nodes })
  }

  it('includes that of a pod that ran before its node was reinstalled', () => {
    const status = {
      phase: 'Running',
      containerStatuses: [{ state: { waiting: { reason: 'ContainerCreating' } } }],
    }
    expect(kubeAwaitedClaims([{ ...pod('a1'), status }])).toEqual(waits)
  })

  it('is looked for on its node', () => {
    expect(['a1', 'a2'].map((name) => kubeAwaitedDirectories(name, waits, { volumes }))).toEqual([
      ['/srv/orders'],
      [],
    ])
  })

  it('is lost without its node, or without its directory', () => {
    expect(lost(['a1'], [])).toEqual([])
    expect(lost([], []).join()).toMatch(/shop\/orders is on a1, which left.*delete pvc\/orders pod\/web,/)
    expect(lost(['a1'], ['/srv/orders']).join()).toMatch(/shop\/orders has no directory \/srv\/orders on a1/)
  })
})

it.each([
  [{}, 60_000, true],
  [{}, 1000, false],
  [{ conditions: [{ type: 'Suspended' }] }, 60_000, false],
])('a Job of Helm with the status %j after %i ms is overlooked: %s', (status, age, expected) => {
  const metadata = { name: 'helm-install-a', creationTimestamp: new Date(Date.now() - age).toISOString() }
  expect(jobFrom({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec: {}, status }, []).isOverlooked).toBe(
    expected,
  )
})

it('a plan shows a flag with an empty value as empty', () => {
  expect(settingLines({ name: 'extra_server_args', value: '--tls-san= --debug' }).sort()).toEqual([
    'extra_server_args --debug: true',
    "extra_server_args --tls-san: ''",
  ])
})

it.each([
  ['429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit', true],
  ['docker.io/library/web:1: not found', false],
])('names the limit of a registry as the cause of "%s": %s', (message, isLimit) => {
  const status = {
    containerStatuses: [{ image: 'web', state: { waiting: { reason: 'ErrImagePull', message } } }],
  }
  const [found] = podsNotRunning([node('up', 'True'), { ...pod('up'), status }])
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'a', uid: '1' }, spec: {} }
  const ofJob = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a', ownerReferences: [{ uid: '1' }] },
    status,
  }
  const texts = [found!.state, jobFrom(job, [ofJob]).obstacle!]
  expect(texts.map((text) => text.includes('limits pulls'))).toEqual([isLimit, isLimit])
})
