import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

const { run, converge, get, kubectl, setStatus, home } = useApiServer()

const object = (kind: string, metadata: object, fields: object = {}, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata,
  ...fields,
})
const podSpec = { containers: [{ name: 'c', image: 'x' }] }

async function create(...items: object[]): Promise<void> {
  const file = join(home(), 'objects.json')
  writeFileSync(file, items.map((item) => JSON.stringify(item)).join('\n'))
  await kubectl('create', '--validate=false', '-f', file)
}

describe('authentication', () => {
  const namespace = { kind: 'Namespace', name: 'default' }
  const kubeconfig = () => JSON.parse(readFileSync(join(home(), 'kubeconfig'), 'utf8'))

  test.each(shellNames)('a token replaces the user of the kubeconfig, under %s', async (shell) => {
    await expect(run('k8s_info', { ...namespace, api_key: "it's: wrong" }, { shell })).rejects.toThrow(
      'logged in',
    )
  })

  test('connects without a kubeconfig file, given host and api_key or an inline kubeconfig', async () => {
    const { clusters, users } = kubeconfig()
    const direct = {
      host: clusters[0].cluster.server,
      api_key: users[0].user.token,
      ca_cert: '~/apiserver.crt',
    }
    for (const access of [direct, { kubeconfig: kubeconfig() }]) {
      const { fields } = await run(
        'k8s_info',
        { ...namespace, ...access },
        { env: { KUBECONFIG: '/dev/null' } },
      )
      expect(fields.resources).toHaveLength(1)
    }
  })

  test('K8S_AUTH_KUBECONFIG overrides KUBECONFIG, and must exist', async () => {
    await expect(run('k8s_info', namespace, { env: { K8S_AUTH_KUBECONFIG: '~/none' } })).rejects.toThrow(
      `${home()}/none does not exist`,
    )
  })
})

describe('k8s', () => {
  const configMap = (name: string, tier: string) => object('ConfigMap', { name, labels: { tier } })

  test('label_selectors filter the objects to write, and select the objects to delete', async () => {
    const names = async () => (await kubectl('get', 'cm', '-n', 'shop', '-o', 'name')).match(/\w+$/gm)
    await create(object('Namespace', { name: 'shop' }))
    const definition = [configMap('a', 'web'), configMap('b', 'db'), configMap('c', 'cache')]
    await run('k8s', { definition, namespace: 'shop', label_selectors: 'tier in (web, db), !old' })
    expect(await names()).toEqual(['a', 'b'])
    const absent = { kind: 'ConfigMap', state: 'absent' }
    await converge('k8s', { ...absent, label_selectors: ['tier=web'] })
    await expect(run('k8s', { ...absent, delete_all: true })).rejects.toThrow('needs a namespace')
    expect(await names()).toEqual(['b'])
    await run('k8s', { ...absent, delete_all: true, namespace: 'shop' })
    expect(await names()).toBeNull()
  })

  test('supports generate_name and delete_options', async () => {
    const { fields } = await run('k8s', { kind: 'ConfigMap', generate_name: 'job-', wait: true })
    expect(fields).toMatchObject({
      duration: 0,
      result: { metadata: { name: expect.stringMatching(/^job-\w+$/) } },
    })
    const { name } = (fields.result as { metadata: { name: string } }).metadata
    await run('k8s', {
      kind: 'ConfigMap',
      name,
      state: 'absent',
      delete_options: { propagationPolicy: 'Orphan' },
    })
    expect((await get(`cm/${name}`)).metadata.finalizers).toEqual(['orphan'])
  })

  test('reads src from a URL or a controller file, and computes append_hash like kubernetes.core', async () => {
    const text = JSON.stringify(object('ConfigMap', { name: 'a' }, { data: { b: 'ü', 10: 'x', 9: 'y' } }))
    const server = createServer((_request, response) => response.end(text)).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    const src = `http://127.0.0.1:${(server.address() as AddressInfo).port}/a.json`
    expect((await run('k8s', { src, append_hash: true })).fields).toHaveProperty(
      'result.metadata.name',
      'a-79gf2hfhb2',
    )
    writeFileSync(join(home(), 'a.json'), text)
    expect((await run('k8s', { src: 'a.json', append_hash: true })).change).toBeUndefined()
  })
})

test('k8s_info returns nothing if no object appears in time', async () => {
  const { fields } = await run('k8s_info', { kind: 'Secret', name: 'none', wait: true, wait_timeout: 0 })
  expect(fields).toMatchObject({ resources: [], api_found: true })
})

test('k8s_scale scales by name or by labels, checks current_replicas, and waits', async () => {
  const labels = { tier: 'web' }
  const template = { metadata: { labels }, spec: podSpec }
  const spec = { selector: { matchLabels: labels }, template }
  const jobSpec = { template: { spec: { ...podSpec, restartPolicy: 'Never' } } }
  await create(
    ...['a', 'b'].map((name) => object('Deployment', { name, labels }, { spec }, 'apps/v1')),
    object('Job', { name: 'a' }, { spec: jobSpec }, 'batch/v1'),
  )
  const args = { api_version: 'apps/v1', kind: 'Deployment', replicas: 2, wait_timeout: 0 }
  const unmet = await run('k8s_scale', { ...args, name: 'a', current_replicas: 5 })
  expect(unmet).toMatchObject({ change: undefined, fields: { warning: expect.stringContaining('not 5') } })
  await expect(run('k8s_scale', { ...args, name: 'a', current_replicas: 1 })).rejects.toThrow('waited 0 s')
  const scaled = { spec: { replicas: 2 } }
  expect(
    (await converge('k8s_scale', { ...args, label_selectors: 'tier=web', wait: false })).fields,
  ).toMatchObject({
    results: [
      { changed: false, result: scaled },
      { changed: true, result: scaled },
    ],
  })
  const job = await run('k8s_scale', { api_version: 'batch/v1', kind: 'Job', name: 'a', replicas: 3 })
  expect(job.fields).toHaveProperty('result.spec.parallelism', 3)
})

test('k8s_drain validates before it cordons, respects budgets, and skips DaemonSet pods', async () => {
  const pod = (name: string, kind?: string) => {
    const ownerReferences = kind && [{ apiVersion: 'apps/v1', kind, name, uid: name }]
    return object(
      'Pod',
      { name, labels: { app: name }, ownerReferences },
      { spec: { ...podSpec, nodeName: 'n' } },
    )
  }
  const budget = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } }
  await create(
    object('Node', { name: 'n' }),
    object('ServiceAccount', { name: 'default' }),
    object('PodDisruptionBudget', { name: 'one' }, { spec: budget }, 'policy/v1'),
    ...[pod('bare'), pod('daemon', 'DaemonSet'), pod('web', 'ReplicaSet')],
  )
  await setStatus('pod/web', { phase: 'Running' })
  await setStatus('pdb/one', { observedGeneration: 1 })
  await expect(run('k8s_drain', { name: 'n' })).rejects.toThrow(
    /force: default\/bare.*daemonsets: default\/daemon/,
  )
  expect((await get('node/n')).spec.unschedulable).toBeUndefined()
  const options = { force: true, ignore_daemonsets: true, terminate_grace_period: 7 }
  await expect(run('k8s_drain', { name: 'n', delete_options: options })).rejects.toThrow(
    'PodDisruptionBudget one of pod default/web',
  )
  const delete_options = { ...options, disable_eviction: true, wait_timeout: 0.1 }
  expect((await run('k8s_drain', { name: 'n', pod_selectors: 'app!=bare', delete_options })).fields).toEqual({
    result: 'node n already marked unschedulable. 1 Pod(s) deleted from node.',
    warnings: [expect.stringContaining('default/daemon'), expect.stringMatching(/^timeout.*default\/web$/)],
  })
  const { items } = (await get('pods')) as { items: { metadata: { deletionGracePeriodSeconds?: number } }[] }
  expect(items.map(({ metadata }) => metadata.deletionGracePeriodSeconds)).toEqual([7, undefined, 7])
  await converge('k8s_drain', { name: 'n', state: 'uncordon' })
})
