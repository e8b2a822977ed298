import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { NodeInfo } from '../../../roles/lib/kubernetes/node.js'
import { localController } from '../../support/cases.js'
import { type Lab, openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { changeOn, convergesOn, runOn } from './converge.js'
import { connectLabHost, type LabModuleHost } from './hosts.js'
import { connectWithShell, slowTestShells } from './shells.js'

const version = 'v1.33.10+k3s1'
let lab: Lab
let host: LabModuleHost
let files: string

const unit = `[Service]
Type=notify
ExecStart=/usr/local/bin/k3s server --cluster-init
KillMode=process
[Install]
WantedBy=multi-user.target
`

const play = (name: string, args: unknown, apply = true) =>
  runOn(host, name, args, apply, localController(files))
const converges = async (args: Record<string, unknown>) =>
  (await convergesOn(host, 'k8s_node', args)).node as NodeInfo | null

beforeAll(async () => {
  lab = openLab(ourLabDir())
  files = join(lab.dir, 'k3s', version)
  await lab.fresh('server-1')
  host = await connectLabHost(lab, 'server-1')
  await play('copy', { src: 'k3s', dest: '/usr/local/bin/k3s', mode: '0755' })
  await play('copy', { content: unit, dest: '/etc/systemd/system/k3s.service' })
  await play('systemd', { name: 'k3s', state: 'started', daemon_reload: true, timeout: 60 })
})
afterAll(async () => {
  await play('systemd', { name: 'k3s', state: 'stopped' })
  await host.close()
})

describe.each(slowTestShells)('under %s', (shell) => {
  beforeAll(async () => {
    await host.close()
    host = await connectWithShell(lab, 'server-1', shell)
  })
  afterAll(() => lab.exec('server-1', 'sudo ln -sf dash /bin/sh'))

  test('waits for the API, and for the node to be a ready etcd voter at the given version', async () => {
    await play('k8s_wait', { api: true, timeout: 60 })
    const args = { node: 'SERVER-1', ready: true, voter: true, version, timeout: 60, sleep: 0.5 }
    await play('k8s_wait', args)
    const again = await play('k8s_wait', args)
    expect(again.change).toBeUndefined()
    expect(again.fields.seen).toContain('EtcdIsVoter=True')
  })

  test('queries, cordons, labels, taints and drains a node', async () => {
    const { change, fields } = await play('k8s_node', { name: 'server-1' })
    expect(change).toBeUndefined()
    expect(fields.node).toMatchObject({
      name: 'server-1',
      ready: true,
      voter: true,
      version,
      unschedulable: false,
    })
    expect(await converges({ name: 'server-1', schedulable: false })).toMatchObject({ unschedulable: true })
    expect(await converges({ name: 'server-1', schedulable: true })).toMatchObject({ unschedulable: false })
    const labelled = await converges({ name: 'server-1', labels: { 'example.com/pool': 'a', size: 3 } })
    expect(labelled?.labels).toMatchObject({ 'example.com/pool': 'a', size: '3' })
    expect((await converges({ name: 'server-1', labels: { size: null } }))?.labels).not.toHaveProperty('size')
    const annotations = { 'example.com/owner': "it's $(id)\ntwo lines", old: '' }
    expect((await converges({ name: 'server-1', annotations }))?.annotations).toMatchObject(annotations)
    const updated = await converges({ name: 'server-1', annotations: { old: null } })
    expect(updated?.annotations).not.toHaveProperty('old')
    expect(updated?.annotations).toHaveProperty(['example.com/owner'])
    const taints = ['gpu=true:NoSchedule', 'slow:PreferNoSchedule']
    expect((await converges({ name: 'server-1', taints }))?.taints).toEqual(expect.arrayContaining(taints))
    expect((await converges({ name: 'server-1', taints: [] }))?.taints).toEqual([])
    expect(
      await converges({ name: 'server-1', drain: { timeout: 30, force: true, grace_period: 1 } }),
    ).toMatchObject({ unschedulable: true })
    const labels = { 'example.com/pool': null }
    const none = { 'example.com/owner': null }
    await converges({ name: 'server-1', schedulable: true, labels, annotations: none })
  })

  test('applies objects, compares them field by field, and deletes them', async () => {
    const definition = [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'lab-a' }, data: { a: "it's $(id)", b: '2' } },
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'lab-b', namespace: 'kube-system' },
        data: { c: '3' },
      },
    ]
    const applyManifest = async (args: Record<string, unknown>) =>
      (await changeOn(host, 'k8s_manifest', args)).change?.summary
    expect(await applyManifest({ definition })).toEqual([
      'apply ConfigMap default/lab-a',
      'apply ConfigMap kube-system/lab-b',
    ])
    const [first] = definition
    expect(await applyManifest({ definition: { ...first, data: { b: '3' } } })).toEqual([
      'apply ConfigMap default/lab-a',
    ])
    expect(await applyManifest({ definition, state: 'absent' })).toEqual([
      'delete ConfigMap default/lab-a',
      'delete ConfigMap kube-system/lab-b',
    ])
    await expect(play('k8s_manifest', { definition, kubectl: '/bin/false' })).rejects.toThrow(
      'failed: exit code 1',
    )
  })

  test('reports the last observed state on timeout', async () => {
    const args = { node: 'server-1', version: 'v9.9.9', timeout: 1, sleep: 0.3 }
    expect((await play('k8s_wait', args, false)).change?.waits).toBe(true)
    await expect(play('k8s_wait', args)).rejects.toThrow(`last seen: ${version} `)
    await expect(play('k8s_wait', { node: 'nobody', ready: true, timeout: 1 })).rejects.toThrow(
      'has no node nobody',
    )
    expect((await play('k8s_wait', { node: 'nobody', absent: true })).change).toBeUndefined()
    await expect(play('k8s_wait', { node: 'server-1', absent: true, timeout: 0 })).rejects.toThrow(
      'to be gone',
    )
  })

  test('retries a drain blocked by a disruption budget until the timeout, then names the pod and budget', async () => {
    const labels = { app: 'guarded' }
    const selector = { matchLabels: labels }
    const containers = [{ name: 'a', image: 'a' }]
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'guarded' },
      spec: { replicas: 1, selector, template: { metadata: { labels }, spec: { containers } } },
    }
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'one-of-guarded' },
      spec: { minAvailable: 1, selector },
    }
    await play('k8s_manifest', { definition: [deployment, budget] })
    const running = async () => (await play('k8s_node', { name: 'server-1', drain: {} }, false)).fields.pods
    const guarded = expect.stringMatching(/^default\/guarded-/)
    await expect.poll(running, { timeout: 30_000 }).toContainEqual(guarded)
    const drain = { timeout: 1, force: true, grace_period: 0 }
    const error = await play('k8s_node', { name: 'server-1', drain }).catch((e) => e)
    expect(error.message).toMatch(
      /could not drain node server-1 .* within 1 s:\nthe PodDisruptionBudget one-of-guarded of pod default\/guarded-\S+ does not allow its eviction\n/,
    )
    expect(error.fields.held).toEqual([{ pod: guarded, budgets: ['one-of-guarded'] }])
    expect((await play('k8s_node', { name: 'server-1' })).fields.node).toMatchObject({ unschedulable: true })
    await play('k8s_manifest', { definition: budget, state: 'absent' })
    await converges({ name: 'server-1', drain: { ...drain, timeout: 30 } })
    await play('k8s_manifest', { definition: deployment, state: 'absent' })
    await converges({ name: 'server-1', schedulable: true })
  })

  test('handles a node that is not in the cluster', async () => {
    expect((await play('k8s_node', { name: 'nobody', state: 'absent' })).change).toBeUndefined()
    expect((await play('k8s_node', { name: 'nobody' })).fields.exists).toBe(false)
    const predicted = await play('k8s_node', { name: 'nobody', schedulable: false }, false)
    expect(predicted.change?.requires).toEqual(['node:nobody'])
  })

  test('fails when kubectl fails instead of treating the node as absent', async () => {
    await expect(play('k8s_node', { name: 'server-1', kubectl: '/bin/false' })).rejects.toThrow(
      'kubectl get failed: exit code 1',
    )
    await expect(play('k8s_wait', { api: true, kubectl: '/nonexistent', timeout: 0 })).rejects.toThrow(
      'not ready',
    )
  })
})
