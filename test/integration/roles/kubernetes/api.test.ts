import { expect, it, vi } from 'vitest'
import { keyText } from '../../../../roles/lib/pki/pem.js'
import { newKey } from '../../../../roles/lib/pki/sign.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })

const api = useApiServer({ flags: { 'disable-admission-plugins': 'ServiceAccount' } })

const { call, create } = api

const down = { kubectl: 'kubectl --server=https://127.0.0.1:1' }

const object = (kind: string, name: string, fields = {}, metadata = {}) => ({
  ...{ apiVersion: 'v1', kind, metadata: { name, ...metadata } },
  ...fields,
})

it.each(shellNames)('lists selected fields, or says why it cannot, under %s', async (shell) => {
  const ports = [{ port: 80, name: 'web' }]
  await create(object('Service', shell, { spec: { ports } }, { labels: { shell } }))
  const args = {
    resource: 'services',
    label_selector: `shell=${shell}`,
    fields: ['spec.ports.port'],
    required: true,
  }
  expect(await call('kube_list', args, { shell })).toEqual({
    services: [
      { kind: 'Service', metadata: { name: shell, namespace: 'default' }, spec: { ports: [{ port: 80 }] } },
    ],
  })
  expect(await call('kube_list', { ...args, name: 'none' }, { shell })).toEqual({ services: [] })
  await expect(call('kube_list', { ...args, ...down }, { shell })).rejects.toThrow('refused')
  expect(await call('kube_list', { ...args, ...down, required: false }, { shell })).toEqual({
    error: expect.stringContaining('refused'),
  })
})

it('lists more than the output of a script may hold', async () => {
  const data = { text: 'tsplay\n'.repeat(140_000) }
  await create(...Array.from({ length: 12 }, (_, at) => object('ConfigMap', `large-${at}`, { data })))
  const { configmaps } = await call('kube_list', {
    resource: 'configmaps',
    namespace: 'default',
    required: true,
  })
  expect(configmaps).toMatchObject(Array(12).fill({ data }))
})

it('tells a missing record from one that cannot be read', async () => {
  await create(object('ConfigMap', 'tsplay-a', { data: { format: '1' } }, { namespace: 'kube-system' }))
  const read = async (name: string, more = {}) =>
    (await call('kube_record', { name, required: false, ...more })).json
  expect(JSON.parse(String(await read('tsplay-a')))).toMatchObject({
    apiVersion: 'v1',
    data: { format: '1' },
  })
  expect([await read('tsplay-b'), await read('tsplay-a', down)]).toEqual(['', null])
  await expect(read('tsplay-a', { ...down, required: true })).rejects.toThrow('refused')
})

it('patches the objects that exist, although one is missing', async () => {
  await create(
    object('Node', 'a'),
    object('Node', 'b'),
    object('Node', 'theirs', { spec: { unschedulable: true } }),
  )
  const args = {
    resource: 'nodes',
    names: ['a', 'missing', 'b'],
    patch: { metadata: { labels: { x: '1' } } },
  }
  await expect(call('kube_patch', args)).rejects.toThrow('"missing" not found')
  expect(await api.kubectl('get', 'nodes', '-l', 'x=1', '-o', 'name')).toBe('node/a\nnode/b\n')
})

it('cordons and uncordons with its label, and leaves the cordon of another', async () => {
  const nodes = ['a', 'theirs', 'missing']
  const state = () =>
    api.kubectl(
      'get',
      'nodes',
      '-o',
      'jsonpath={range .items[*]}{.spec.unschedulable}:{.metadata.labels.tsplay\\.dev/cordoned} {end}',
    )
  await api.converge('kube_cordon', { kubectl: 'kubectl', nodes, reason: 'reboot' })
  expect(await state()).toBe('true:reboot : true: ')
  await api.converge('kube_cordon', { kubectl: 'kubectl', nodes, reason: null })
  expect(await state()).toBe(': : true: ')
})

it('reports a deletion only if there was an object', async () => {
  await create(object('Secret', 'one', {}, { labels: { old: 'yes' } }), object('Secret', 'two'))
  for (const target of [
    { label_selector: 'old=yes' },
    { names: ['two'], namespace: 'default', wait: true },
  ]) {
    const remove = async () => (await call('kube_delete', { resource: 'secrets', ...target })).changed
    expect([await remove(), await remove()]).toEqual([true, false])
  }
  await expect(call('kube_delete', { resource: 'secrets' })).rejects.toThrow('names or a selector')
})

it('starts and deletes the pods of the network check, also after a killed run', async () => {
  const args = { nodes: [{ name: 'a', host: 'a', address: '' }], wait: 1 }
  const start = () => call('kube_network_pods', { ...args, state: 'started' })
  const pending = { refusal: null, pods: [{ node: 'a', phase: 'Pending', address: '' }] }
  expect([await start(), await start()]).toMatchObject([pending, pending])
  expect((await call('kube_workloads')).items).toContainEqual(
    expect.objectContaining({ kind: 'Pod', spec: { nodeName: 'a' } }),
  )
  const left = () => api.kubectl('get', 'nodes,pods', '-A', '-l', 'tsplay.dev/unchecked', '-o', 'name')
  await call('kube_network_pods', { state: 'absent', nodes: [] })
  expect(await left()).toBe('node/a\n')
  await call('kube_network_pods', { ...args, state: 'absent' })
  expect(await left()).toBe('')
})

it('returns late pods of a test, with the errors of their kubelets', async () => {
  const pod = object('Pod', 'late', { spec: { nodeName: 'a', containers: [{ name: 'a', image: 'a' }] } })
  const questions = ['logs', 'exec', 'cgroups'].map((check) => ({ check, node: 'a', pod: 'late' }))
  const args = { stage: 'servers', namespace: 'default', objects: [pod], questions, wait: 0 }
  expect(await call('kube_verify_pods', args)).toMatchObject({
    pods: [{ metadata: { name: 'late' } }],
    answers: questions.map(({ check }) => ({ check, ok: false, text: expect.stringContaining('address') })),
  })
})

it('names the last warning while CoreDNS does not run', async () => {
  expect(await call('kubeadm_dns', { wait: 0 })).toEqual({ problem: null })
  await api.kubectl('create', 'deployment', 'coredns', '--image=coredns', '-n', 'kube-system')
  const warning = (message: string, lastTimestamp: string) =>
    object(
      'Event',
      message,
      {
        type: 'Warning',
        message,
        lastTimestamp,
        involvedObject: { name: 'coredns-1', namespace: 'kube-system' },
      },
      { namespace: 'kube-system' },
    )
  await create(warning('last', '2027-01-02T00:00:00Z'), warning('older', '2027-01-01T00:00:00Z'))
  expect(await call('kubeadm_dns', { wait: 0 })).toEqual({ problem: 'coredns-1: last' })
  const dns = { nodes_per_replica: 16, wait: 0 }
  expect(await call('kube_dns', { ...dns, stage: 'found' })).toMatchObject({ plan: { replicas: 2 } })
  await expect(call('kube_dns', { ...dns, stage: 'ready' })).rejects.toThrow('CoreDNS is not ready')
  expect(await call('kubeadm_addon_objects')).toMatchObject({
    objects: [{ kind: 'Deployment', metadata: { managedFields: expect.any(Array) } }],
  })
})

it('deletes a signing request that the cluster has not signed in time', async () => {
  const request = {
    id: 'tsplay-user-a',
    user: 'a',
    groups: [],
    seconds: 3600,
    role: 'none',
    namespace: 'default',
  }
  expect(await call('kube_person_signing', { request, key: keyText(newKey()), wait: 0 })).toEqual({
    certificate: null,
  })
  expect(await api.kubectl('get', 'csr', '-o', 'name')).toBe('')
  expect((await call('kube_person_objects', { request })).objects).toContainEqual(
    expect.objectContaining({ kind: 'Namespace' }),
  )
})

it.each([
  ['kube_workloads', {}, { items: null }],
  ['kube_api_metrics', {}, { text: '' }],
  ['kube_kubelet_driver', { node: 'a' }, { driver: null }],
  ['kube_held_pods', {}, { pods: [], workloads: [] }],
  ['kubeadm_status_info', {}, { requests: [], policies: null }],
])('%s goes on while the API is down', async (module, args, fields) => {
  expect(await call(module, { ...args, ...down })).toEqual(fields)
})
