import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { selfSigned } from '../../../real/kubeadm/oci.js'
import { kubernetesTools } from '../../../support/api-server.js'
import { awaitCrds, useApiServer } from '../../../support/kubernetes.js'
import { play } from '../../../support/playbook.js'
import { cluster, restart } from '../../../unit/roles/plan/clusters.js'

// The tests build on each other: the cluster first has no Longhorn.
const { run, kubectl, setStatus, home } = useApiServer({
  flags: { 'runtime-config': 'networking.k8s.io/v1beta1=true' },
})

async function apply(...items: object[]): Promise<void> {
  const file = join(home(), 'objects.json')
  writeFileSync(file, items.map((item) => JSON.stringify(item)).join('\n'))
  await kubectl('apply', '--validate=false', '-f', file)
}

const node = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { disk: name } },
})
const volume = (name: string, spec: object) => ({
  ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name } },
  spec: {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    claimRef: { namespace: 'shop', name },
    ...spec,
  },
})
const read = async (shell = 'dash', command = 'kubectl') =>
  (await run('kube_volumes', { kubectl: command }, { shell })).fields

test.each(shellNames)('kube_volumes finds the node of a local volume, under %s', async (shell) => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'disk', operator: 'In', values: ['a'] }] }]
  await apply(
    node('a'),
    node('b'),
    volume('orders', { local: { path: '/srv' }, nodeAffinity: { required: { nodeSelectorTerms } } }),
  )
  expect(await read(shell)).toMatchObject({
    nodes: ['a', 'b'],
    volumes: [{ claim: 'shop/orders', kind: 'node', path: '/srv', nodes: ['a'] }],
  })
})

test('kube_volumes fails if it cannot read the volumes, or the replicas of Longhorn', async () => {
  await expect(read('dash', 'kubectl --token=wrong')).rejects.toThrow(
    /volumes of the cluster cannot be read.*logged in/,
  )
  await apply(volume('media', { csi: { driver: 'driver.longhorn.io', volumeHandle: 'v' } }))
  await expect(read()).rejects.toThrow('their replicas cannot be read')
})

test('kube_volumes counts the replicas of Longhorn on Ready nodes', async () => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  await apply({
    ...{ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
    metadata: { name: 'replicas.longhorn.io' },
    spec: {
      ...{ group: 'longhorn.io', scope: 'Namespaced', names: { kind: 'Replica', plural: 'replicas' } },
      versions: [{ name: 'v1beta2', served: true, storage: true, schema }],
    },
  })
  await awaitCrds(kubectl)
  const replica = (nodeID: string) => ({
    ...{
      apiVersion: 'longhorn.io/v1beta2',
      kind: 'Replica',
      metadata: { name: nodeID, namespace: 'kube-system' },
    },
    spec: { volumeName: 'v', nodeID, healthyAt: '2026-01-01T00:00:00Z', failedAt: '' },
  })
  await apply(replica('a'), replica('b'))
  await setStatus('node/b', { conditions: [{ type: 'Ready', status: 'True' }] })
  expect((await read()).volumes).toContainEqual(
    expect.objectContaining({ claim: 'shop/media', kind: 'longhorn', nodes: ['a', 'b'], keepers: ['b'] }),
  )
})

test.each(shellNames)('kube_held_pods finds a bare pod and its used-up budget, under %s', async (shell) => {
  const metadata = { name: 'db', namespace: 'default', labels: { app: 'db' } }
  await apply(
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'default' } },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { nodeName: 'a', containers: [{ name: 'db', image: 'db' }] },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata,
      spec: { minAvailable: 1, selector: { matchLabels: { app: 'db' } } },
    },
  )
  await setStatus('pod/db', { phase: 'Running' })
  expect((await run('kube_held_pods', { kubectl: 'kubectl' }, { shell })).fields).toEqual({
    workloads: [],
    pods: [{ node: 'a', name: 'default/db', controlled: false, budgets: [expect.stringMatching(/db$/)] }],
  })
})

test('the plan of an upgrade names the requested APIs that it removes', async () => {
  const planTo = async (minor: number): Promise<string> => {
    const release = { from: `v1.${minor - 1}.0`, to: `v1.${minor}.0` }
    const { spec, state } = cluster([{ name: 's1', release: release.from }])
    const vars = {
      kube_spec: spec,
      kube_state: state,
      kube_request: { phases: [{ name: 'servers', changes: [{ host: 's1', ...restart, release }] }] },
      kube_kubectl: `${kubernetesTools}/server/bin/kubectl --kubeconfig=${home()}/kubeconfig`,
    }
    const ran = await play(
      '- { hosts: server, gather_facts: false, tasks: [import_role: { name: kube_plan, tasks_from: make }] }',
      {
        files: { 'inventory.yaml': 'server: { hosts: { s1: { ansible_connection: local } } }' },
        args: ['--check', '-e', JSON.stringify(vars)],
      },
    )
    expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0)
    return JSON.stringify(ran.events.at(-1))
  }
  await kubectl('get', '--raw=/api/v1/endpoints')
  expect(await planTo(37)).not.toContain('removes')
  await kubectl('get', '--raw=/apis/networking.k8s.io/v1beta1/servicecidrs')
  expect(await planTo(36)).not.toContain('removes')
  expect(await planTo(37)).toMatch(
    /v1.37.0 removes servicecidrs of networking.k8s.io\/v1beta1, .*counted by s1 since 2\d{3}-\d\d-\d\d \d\d:\d\d UTC/,
  )
})

test.each(shellNames)(
  'kube_silent_nodes tells a dead node from one that reports a fault, under %s',
  async (shell) => {
    await setStatus('node/a', { conditions: [{ type: 'Ready', status: 'Unknown' }] })
    await setStatus('node/b', { conditions: [{ type: 'Ready', status: 'False' }] })
    const args = { nodes: ['a', 'b', 'absent'], kubectl: 'kubectl', timeout: 3 }
    expect((await run('kube_silent_nodes', args, { shell })).fields).toEqual({ silent: ['a', 'absent'] })
    const unanswered = { ...args, kubectl: 'false', timeout: 0.1, required: true }
    await expect(run('kube_silent_nodes', unanswered, { shell })).rejects.toThrow('a, absent, b may work')
  },
)

test.each(shellNames)('kube_former_servers asks the saved servers that stay up, under %s', async (shell) => {
  mkdirSync(join(home(), 'agent/etc'), { recursive: true })
  writeFileSync(join(home(), 'agent/etc/k3s-agent-load-balancer.json'), '{"ServerAddresses":["[::1]:6443"]}')
  const ask = (kubectl: string, ...stopped: string[]) =>
    run(
      'kube_former_servers',
      { distribution: 'k3s', data_dir: home(), url: null, stopped, kubectl },
      { shell },
    )
  await expect(ask('true')).rejects.toThrow('still works at https://[::1]:6443')
  await ask('true', '::1')
  await ask('false')
  await expect(ask('no-such-kubectl')).rejects.toThrow('is missing')
})

test.each(shellNames)('kube_former_servers needs no kubectl with kubeadm, under %s', async (shell) => {
  const dir = join(home(), `kubelet-${shell}`)
  const tls = await selfSigned(join(dir, 'pki'), 'IP:127.0.0.1')
  writeFileSync(join(dir, 'pki/kubelet-client-current.pem'), `${tls.cert}${tls.key}`)
  const server = createServer({ ...tls, ca: tls.cert, requestCert: true }, (_, response) =>
    response.end('ok'),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`
  const args = {
    distribution: 'kubeadm',
    data_dir: dir,
    ca: join(dir, 'pki/ca.pem'),
    url,
    stopped: [],
    kubectl: 'no-such-kubectl',
  }
  await expect(run('kube_former_servers', args, { shell })).rejects.toThrow(url)
  await once(server.close(), 'close')
  await run('kube_former_servers', args, { shell })
})

test.each(shellNames)('kube_lost_nodes names a node whose heartbeats end, under %s', async (shell) => {
  const lease = (name: string, age: number) => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: 'kube-node-lease' },
    spec: { renewTime: new Date(Date.now() - age).toISOString().replace('Z', '000Z') },
  })
  await apply(lease('cut-off', 0), lease('long-dead', 600_000))
  const lost = async (command: string) =>
    (await run('kube_lost_nodes', { kubectl: command, timeout: 3 }, { shell })).fields
  expect([await lost('kubectl'), await lost('false')]).toEqual([{ lost: ['cut-off'] }, { lost: null }])
})

test.each(shellNames)('k3s_join_token keeps one token for a node, under %s', async (shell) => {
  const register = (token: unknown) =>
    run('k3s_join_token', { node: shell, token, kubectl: 'kubectl' }, { shell })
  const [first, second] = [await register(null), await register(null)].map(({ fields }) =>
    String(fields.text),
  )
  const names = await kubectl('get', 'secrets', '-n', 'kube-system', '-o', 'name')
  expect([first, second].map((token) => names.includes(`bootstrap-token-${token!.slice(0, 6)}`))).toEqual([
    false,
    true,
  ])
  expect((await register(`K10abc::${second}`)).change).toBeUndefined()
})
