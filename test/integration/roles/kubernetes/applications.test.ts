import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })

// No controller runs, so no evicted pod is replaced.
const api = useApiServer({ flags: { 'disable-admission-plugins': 'ServiceAccount' } })

const { call, create } = api

/** Creates a Deployment in kube-system, with ready pods on one node. */
async function deploy(name: string, replicas: number, nodeName: string, annotations = {}): Promise<void> {
  const [labels, containers] = [{ app: name }, [{ name: 'main', image: 'none' }]]
  const spec = {
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers } },
  }
  const owned = (kind: string) => ({
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name, controller: true }],
  })
  const metadata = { name, namespace: 'kube-system', labels }
  const pods = Array.from({ length: replicas }, (_, at) => `${name}-${at}`)
  await create(
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { ...metadata, annotations }, spec },
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { ...metadata, ...owned('Deployment') }, spec },
    ...pods.map((pod) => ({
      ...{ apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: pod, ...owned('ReplicaSet') } },
      spec: { nodeName, containers },
    })),
  )
  const status = JSON.stringify({
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  })
  await api.kubectl(
    '-n',
    'kube-system',
    'patch',
    'pods',
    ...pods,
    '--subresource=status',
    '--type=merge',
    '-p',
    status,
  )
}

const read = async (target: string, path: string) =>
  api.kubectl('-n', 'kube-system', 'get', ...target.split(' '), '-o', `jsonpath=${path}`)

it.each(shellNames)(
  'keeps the last ready pod if no replacement comes, and reports the workload, under %s',
  async (shell) => {
    await deploy(shell, 2, shell)
    const args = { nodes: [{ name: shell, drain: {} }], wait: 1 }
    await expect(call('kube_vacate', args, { shell })).rejects.toThrow(/no replacement was ready within 1 s/)
    expect(
      await read(
        `pods -l app=${shell}`,
        '{range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name}{end}',
      ),
    ).toBe(`${shell}-1`)

    const expecting = (ready: number) => ({
      expected: [{ name: `Deployment kube-system/${shell}`, ready }],
      cause: 'not back',
      wait: 0,
    })
    expect(await call('kube_await_workloads', expecting(1), { shell })).toMatchObject({ unplaced: [] })
    await expect(call('kube_await_workloads', expecting(2), { shell })).rejects.toThrow(
      `has 1 of 2 ready pods (pod ${shell}-1 on ${shell}: terminating)`,
    )
  },
)

it('evicts no replica while the controller manager has no leader', async () => {
  await deploy('led', 2, 'led')
  const stamp = (seconds: number) => new Date(Date.now() + seconds * 1000).toISOString().replace('Z', '000Z')
  const metadata = { name: 'kube-controller-manager', namespace: 'kube-system' }
  await create({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata,
    spec: { renewTime: stamp(-30) },
  })
  const patient = { timeout: 60_000 }
  const ending = () => read('pods -l app=led', '{.items[*].metadata.deletionTimestamp}')
  const kubectl = join(api.home(), 'logged')
  writeFileSync(`${kubectl}.log`, '')
  writeFileSync(kubectl, '#!/bin/sh\necho "$*" >>"$0.log"\nexec kubectl "$@"\n', { mode: 0o755 })
  const vacated = call('kube_vacate', { nodes: [{ name: 'led', drain: {} }], kubectl }).catch(String)
  await expect.poll(() => readFileSync(`${kubectl}.log`, 'utf8'), patient).toMatch(/(\/leases.*\n.*){2}/)
  expect(await ending()).toBe('')

  await api.kubectl('-n', 'kube-system', 'delete', 'lease', metadata.name)
  await expect.poll(ending, patient).not.toBe('')
  await api.kubectl('-n', 'kube-system', 'delete', 'pod', 'led-0', '--wait=false')
  expect(await vacated).toMatchObject({ evicted: ['kube-system/led-1'] })
})

it('moves no pod of a node whose drain would be refused', async () => {
  await deploy('held', 2, 'held')
  const spec = { nodeName: 'held', containers: [{ name: 'main', image: 'none' }] }
  await create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bare' }, spec })
  expect(await call('kube_vacate', { nodes: [{ name: 'held', drain: {} }], wait: 1 })).toMatchObject({
    evicted: [],
  })
})

it('gives CoreDNS its former size after a failure, and at the uncordon after a killed run', async () => {
  const size = () =>
    read(
      'deployment coredns',
      '{.spec.replicas} {.metadata.generation} {.metadata.annotations.tsplay\\.dev/former-replicas}',
    )
  await deploy('coredns', 1, 'dns', { 'objectset.rio.cattle.io/owner-name': 'coredns' })
  await expect(call('kube_vacate', { nodes: [{ name: 'dns', drain: null }], wait: 1 })).rejects.toThrow(
    'coredns',
  )
  expect((await size()).trim()).toBe('1 3')

  const doubled = { metadata: { annotations: { 'tsplay.dev/former-replicas': '1' } }, spec: { replicas: 2 } }
  await api.kubectl('-n', 'kube-system', 'patch', 'deployment', 'coredns', '-p', JSON.stringify(doubled))
  await create({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'dns', labels: { 'tsplay.dev/cordoned': 'reboot' } },
  })
  await call('kube_cordon', { nodes: ['dns'], reason: null })
  expect((await size()).trim()).toBe('1 5')
})
