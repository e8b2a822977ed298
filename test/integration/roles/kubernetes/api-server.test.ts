import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { useApiServer } from '../../../support/kubernetes.js'

const { run, converge, get, kubectl, setStatus, home } = useApiServer()

const object = (kind: string, name: string, fields: object = {}, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
})
const configMap = (name: string, data: object) => object('ConfigMap', name, { data })
const container = {
  name: 'c',
  image: 'x',
  env: [{ name: 'E', value: '' }],
  resources: { limits: { cpu: '1000m' } },
}
const deployment = (name: string) => {
  const template = {
    metadata: { labels: { a: name } },
    spec: { hostNetwork: false, tolerations: [], containers: [container] },
  }
  return object(
    'Deployment',
    name,
    {
      metadata: { name, creationTimestamp: null },
      spec: { selector: { matchLabels: { a: name } }, template },
    },
    'apps/v1',
  )
}

describe('k8s', () => {
  test('returns the object that it creates, and merges kind and name into a definition', async () => {
    const args = { kind: 'Namespace', name: 'shop', kubeconfig: '~/kubeconfig' }
    expect((await converge('k8s', args)).fields).toMatchObject({
      method: 'create',
      result: { status: { phase: 'Active' } },
    })
    const { fields } = await converge('k8s', { ...args, definition: { metadata: { labels: { a: 'b' } } } })
    expect(fields).toMatchObject({ method: 'update', result: { metadata: { labels: { a: 'b' } } } })
  })

  test.each(['present', 'patched'])('state %s keeps the fields that the task does not set', async (state) => {
    await run('k8s', { definition: object('Secret', state, { stringData: { a: 'hunter2' } }), apply: true })
    const args = { state, kind: 'Secret', name: state, definition: { metadata: { labels: { x: 'z' } } } }
    const { change } = await run('k8s', args, { apply: false })
    expect(JSON.stringify(change!.differences)).not.toMatch(/hunter2|aHVudGVyMg/)
    await converge('k8s', args)
    expect(await get(`secret/${state}`)).toMatchObject({
      data: { a: 'aHVudGVyMg==' },
      metadata: { labels: { x: 'z' } },
    })
  })

  test('state patched creates nothing', async () => {
    expect(
      (await run('k8s', { definition: configMap('none', {}), state: 'patched', wait: true })).change,
    ).toBeUndefined()
  })

  test('merges lists by key, unless merge_type is merge', async () => {
    await converge('k8s', { definition: deployment('lists') })
    const spec = { replicas: 3, template: { spec: { containers: [{ name: 'd', image: 'y' }] } } }
    const args = { kind: 'Deployment', name: 'lists', definition: { spec } }
    await converge('k8s', args)
    expect((await get('deploy/lists')).spec).toMatchObject({
      replicas: 3,
      template: { spec: { containers: [{ name: 'd' }, { name: 'c' }] } },
    })
    await converge('k8s', { ...args, merge_type: 'merge' })
    expect((await get('deploy/lists')).spec).toMatchObject(spec)
    await converge('k8s', { kind: 'deployments', name: 'lists', state: 'absent', wait: true })
  })

  test('null removes a field, and force replaces the object', async () => {
    await run('k8s', { definition: configMap('force', { a: '1', b: '2', c: '3' }) })
    await converge('k8s', { definition: configMap('force', { c: null }) })
    expect((await get('cm/force')).data).toEqual({ a: '1', b: '2' })
    await converge('k8s', { definition: configMap('force', { a: '1' }), force: true })
    expect((await get('cm/force')).data).toEqual({ a: '1' })
  })

  test('server_side_apply respects the owners of fields', async () => {
    const args = (a: string, server_side_apply: object) => ({
      definition: configMap('owned', { a }),
      apply: true,
      server_side_apply,
    })
    await run('k8s', args('1', { field_manager: 'one' }))
    await expect(run('k8s', args('2', { field_manager: 'two' }))).rejects.toThrow('conflict with "one"')
    await converge('k8s', args('2', { field_manager: 'two', force_conflicts: true }))
  })

  test('creates a CRD and its object in one task, and patches the object', async () => {
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const spec = {
      group: 'lab.example',
      scope: 'Cluster',
      names: { kind: 'Cron', plural: 'crons' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    }
    const cron = (spec: object) => object('Cron', 'a', { spec }, 'lab.example/v1')
    const kind = object('CustomResourceDefinition', 'crons.lab.example', { spec }, 'apiextensions.k8s.io/v1')
    const { fields } = await converge('k8s', {
      definition: [object('Namespace', 'default'), kind, cron({ at: 1, list: [{ a: 1, b: 2 }] })],
    })
    expect(fields.result).toMatchObject({
      results: [{ changed: false }, { changed: true }, { result: { kind: 'Cron' } }],
    })
    await converge('k8s', { definition: cron({ list: [{ a: 1 }] }) })
    await converge('k8s', { definition: cron({ empty: {} }) })
    expect((await get('cron/a')).spec).toEqual({ at: 1, list: [{ a: 1 }], empty: {} })
  })

  test('waits for an unchanged object, and for the reason of a condition', async () => {
    await run('k8s', { definition: deployment('slow') })
    const args = { kind: 'Deployment', api_version: 'apps/v1', name: 'slow', wait: true, wait_timeout: 0 }
    for (const module of ['k8s', 'k8s_info'])
      await expect(run(module, args)).rejects.toThrow('waited 0 s for Deployment')
    const waits = ['k8s', 'k8s_info'].map((module) =>
      run(module, { ...args, wait_timeout: 90, wait_sleep: 0.2 }),
    )
    const conditions = [{ type: 'Progressing', status: 'True', reason: 'Done' }]
    await setStatus('deploy/slow', {
      observedGeneration: 1,
      replicas: 1,
      updatedReplicas: 1,
      readyReplicas: 1,
      availableReplicas: 1,
      conditions,
    })
    await Promise.all(waits)
    await run('k8s', { ...args, wait_condition: conditions[0] })
    await expect(
      run('k8s', { ...args, wait_condition: { type: 'Progressing', reason: 'Other' } }),
    ).rejects.toThrow('waited')
  })

  test('reads src and template', async () => {
    expect((await run('k8s', { src: '~/a.yaml' }, { apply: false })).change?.requires).toEqual([
      'file:~/a.yaml',
    ])
    writeFileSync(
      join(home(), 'a.yaml'),
      `# one\n---\n${JSON.stringify(configMap('file', { a: 'x'.repeat(300_000) }))}\n---\n`,
    )
    expect((await run('k8s', { src: '~/a.yaml' }, { shell: 'busybox' })).fields.method).toBe('create')
    expect((await run('k8s', { template: 'a.yaml' }, { shell: 'bash' })).change).toBeUndefined()
  })

  test('supports continue_on_error, hidden_fields and validate', async () => {
    const definition = [configMap('bad', { a: 1 }), configMap('good', { 'a.b': '1', c: '2' })]
    await expect(run('k8s', { definition })).rejects.toMatchObject({
      fields: { invalid: true, changed: false },
    })
    const { fields } = await run('k8s', { definition, continue_on_error: true, hidden_fields: ['data[a.b]'] })
    expect(fields).toHaveProperty('result.results.0.error.msg')
    expect(fields).toHaveProperty('result.results.1.result.data', { c: '2' })
    const typo = object('ConfigMap', 'good', { dta: { a: '1' } })
    await expect(run('k8s', { definition: typo })).rejects.toThrow('unknown field "dta"')
    await run('k8s', { definition: typo, validate: { fail_on_error: false } })
  })
})

describe.each([
  ['apply', 'k8s', { apply: true }],
  ['client', 'k8s_manifest', {}],
  ['server', 'k8s_manifest', { server_side: true }],
])('%s: %s %j', (name, module, options) => {
  test('removes fields that are no longer given, and accepts values that the API omits', async () => {
    const objects = (data: object) => [
      configMap(name, data),
      object('Secret', name, { stringData: data }),
      deployment(name),
      object('Namespace', name),
    ]
    await run(module, { ...options, definition: objects({ a: '1', gone: 'x' }) })
    await kubectl('patch', `cm/${name}`, '-p', '{"data":{"other":"y"}}')
    const { change } = await converge(module, { ...options, definition: objects({ a: '1' }) })
    expect(change?.summary).toEqual([`apply ConfigMap default/${name}`, `apply Secret default/${name}`])
    expect((await get(`cm/${name}`)).data).toEqual({ a: '1', other: 'y' })
    expect((await get(`secret/${name}`)).data).toEqual({ a: 'MQ==' })
  })

  test('applies an object over 256 KiB', async () => {
    await converge(module, { ...options, definition: configMap(`${name}-big`, { a: 'x'.repeat(300_000) }) })
  })
})

/** A kubectl that logs its calls. */
function loggingKubectl(name: string) {
  const path = join(home(), name)
  writeFileSync(path, '#!/bin/sh\nprintf "%s\\n" "$*" >>"$0.log"\nexec kubectl "$@"\n', { mode: 0o755 })
  writeFileSync(`${path}.log`, '')
  return { path, calls: () => readFileSync(`${path}.log`, 'utf8').trim().split('\n') }
}

describe('k8s_manifest', () => {
  test('reads and writes objects in several namespaces with one kubectl call per step', async () => {
    const { path, calls } = loggingKubectl('batch')
    const maps = ['default', 'kube-system', 'batch'].map((namespace) => ({
      ...configMap('', { namespace }),
      metadata: { name: 'batch', namespace },
    }))
    await converge('k8s_manifest', { kubectl: path, definition: [object('Namespace', 'batch'), ...maps] })
    expect(calls().map((call) => call.split(' ')[0])).toEqual(['get', 'apply', 'get'])
    await converge('k8s_manifest', { definition: maps, state: 'absent' })
  })

  test('removes a Secret key that kubectl applied as stringData, and masks Secret data in errors', async () => {
    const secret = (stringData: object) => object('Secret', 'earlier', { stringData })
    writeFileSync(join(home(), 'secret.json'), JSON.stringify(secret({ a: '1', gone: 'x' })))
    await kubectl('apply', '-f', join(home(), 'secret.json'))
    await converge('k8s_manifest', { definition: secret({ a: '1' }) })
    expect((await get('secret/earlier')).data).toEqual({ a: 'MQ==' })
    const failed = run('k8s_manifest', { definition: { ...secret({ a: 'hunter2' }), typo: 1 } })
    await expect(failed).rejects.toThrow('typo')
    await expect(failed).rejects.not.toThrow('aHVudGVyMg')
  })

  test('does not mistake an authentication failure for a missing object', async () => {
    const args = { definition: configMap('a', {}), state: 'absent', kubectl: 'kubectl --token=wrong' }
    await expect(run('k8s_manifest', args)).rejects.toThrow('kubectl get failed')
  })
})

test('k8s_info ignores warnings, reports unknown kinds, and combines name with selectors', async () => {
  const info = async (args: object) => (await run('k8s_info', args)).fields
  expect(await info({ kind: 'Endpoints' })).toEqual({ resources: [], api_found: true })
  expect(await info({ kind: 'Nothing' })).toMatchObject({ resources: [], api_found: false })
  const args = { kind: 'Namespace', name: 'default', hidden_fields: ['metadata', 'spec', 'status'] }
  expect((await info(args)).resources).toEqual([{ apiVersion: 'v1', kind: 'Namespace' }])
  expect((await info({ ...args, field_selectors: 'status.phase=Terminating' })).resources).toEqual([])
})

test.each(shellNames)('k8s_wait in %s follows a new node with a watch', async (shell) => {
  const node = shell
  const { path, calls } = loggingKubectl(node)
  const args = { node, ready: true, kubectl: path, sleep: 0.2 }
  const waiting = run('k8s_wait', { ...args, timeout: 90 }, { shell })
  await expect.poll(() => calls().at(-1)).toContain('--watch')
  await run('k8s', { kind: 'Node', name: node }, { shell })
  await setStatus(`node/${node}`, {
    nodeInfo: { kubeletVersion: 'v1' },
    conditions: [{ type: 'Ready', status: 'True' }],
  })
  expect((await waiting).fields.seen).toBe('v1 Ready=True')
  expect(calls().at(-1)).toContain('--watch')
  await expect(run('k8s_wait', { ...args, version: 'v2', timeout: 1 }, { shell })).rejects.toThrow(
    'last seen: v1 Ready=True',
  )
})

test('k8s_wait with without_network tolerates a missing network plugin, but reports other problems', async () => {
  const network = 'container runtime network not ready: NetworkReady=false'
  const report = (message: string) =>
    setStatus('node/bare', { conditions: [{ type: 'Ready', status: 'False', message }] })
  const args = {
    node: 'bare',
    ready: true,
    without_network: true,
    kubectl: loggingKubectl('bare').path,
    timeout: 1,
  }
  await run('k8s', { kind: 'Node', name: 'bare' })
  await report(`[${network}, PLEG is not healthy]`)
  await expect(run('k8s_wait', args)).rejects.toThrow('PLEG is not healthy')
  await report(network)
  expect((await run('k8s_wait', args)).fields.seen).toContain(network)
})
