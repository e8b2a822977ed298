import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { pathOf } from '../../../../roles/lib/volumes/provisioned.js'
import type { ApplyHost, ResultFields } from '../../../../runner/modules/kit/module.js'
import type { Script } from '../../../../runner/transport/transport.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { isSlow } from '../../../slow.js'
import { hasKubernetes } from '../../../support/api-server.js'
import { localController, runModule } from '../../../support/cases.js'
import { useApiServer } from '../../../support/kubernetes.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools } from '../../../support/tools.js'
import { localNodes, volumesDir } from '../../../support/volumes/nodes.js'
import { claimFor, provisionedVolume } from '../../../support/volumes/provisioned.js'

// Moves against a real API server. The test plays the StatefulSet's controller, the scheduler and the kubelets.
const api = useApiServer({ flags: { 'disable-admission-plugins': 'ServiceAccount' } })
needsTools('setsid')

const sites = ['a', 'b'].map((node) => ({ node, host: node, state: 'installed', groups: [] }))
const request = {
  leaving: ['a'],
  nodes: [{ name: 'a', drain: { timeout: 5, grace_period: 1 } }],
  discards: {},
}

beforeAll(async () => {
  if (!hasKubernetes) return
  const status = { conditions: [{ type: 'Ready', status: 'True' }] }
  await api.create(
    ...['a', 'b'].map((name) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels: { 'kubernetes.io/hostname': name } },
      status,
    })),
  )
  await api.kubectl('taint', 'nodes', '--all', 'node.kubernetes.io/not-ready-')
})

const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
const container = { name: 'main', image: 'x', imageID: '', ready: false }
const states = {
  ready,
  waiting: {
    containerStatuses: [{ ...container, restartCount: 0, state: { waiting: { reason: 'ErrImagePull' } } }],
  },
  crashed: {
    containerStatuses: [
      { ...container, restartCount: 1, state: { waiting: { reason: 'CrashLoopBackOff' } } },
    ],
  },
}

class Killed extends Error {}

let count = 0

/** Creates a StatefulSet whose pod has written a record into a volume on the node a. Each pod writes one more when it ends. */
async function application(shell = ['dash']) {
  const name = `db${++count}`
  const nodes = localNodes(shell)
  const volume = provisionedVolume(`default/${name}`, 'a', { parent: volumesDir })
  const path = pathOf(volume)!
  const template = {
    metadata: { labels: { name } },
    spec: {
      containers: [{ name: 'main', image: 'x' }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: name } }],
    },
  }
  await api.kubectl('delete', 'pv', '--all', '--wait=false')
  for (const old of (await api.get('pv')).items)
    await api.kubectl(
      'patch',
      'pv',
      old.metadata.name,
      '--type=merge',
      '-p',
      '{"metadata":{"finalizers":null}}',
    )
  await api.create(volume, claimFor(`default/${name}`), {
    ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name } },
    spec: { selector: { matchLabels: { name } }, template },
  })
  const state = { written: '', result: {} as ResultFields, onB: 'ready' as keyof typeof states }
  const write = (node: string) => {
    state.written += `${node}\n`
    nodes.sh(node, path, `echo ${node} >>records`)
  }
  const nodeOfVolume = async () =>
    (await api.get('pv')).items.find((each: typeof volume) => each.metadata.name === volume.metadata.name)
      ?.spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values[0]
  /** Ends a pod that was evicted, and starts one where the PV allows it. */
  async function reconcile(): Promise<void> {
    const [pod] = (await api.get(`pods -l name=${name}`)).items
    if (pod && !pod.metadata.deletionTimestamp) return
    if (pod?.status.phase === 'Running') write(pod.spec.nodeName)
    if (pod) await api.kubectl('delete', 'pod', `${name}-0`, '--force', '--ignore-not-found')
    const nodeName = await nodeOfVolume()
    if (nodeName !== 'a' && nodeName !== 'b') return
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name, uid: name, controller: true },
    ]
    await api.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { ...template.metadata, name: `${name}-0`, ownerReferences },
      spec: { ...template.spec, nodeName },
    })
    const status = nodeName === 'a' ? 'ready' : state.onB
    await api.setStatus(`pod/${name}-0`, states[status])
    if (status === 'ready') write(nodeName)
  }
  await reconcile()
  /** Runs a module. The run dies before its change number `killAt`. Returns the arguments of its changes. */
  async function run(module: string, args: object = {}, killAt = Infinity): Promise<string[]> {
    const changes: string[] = []
    const mortal = (host: ApplyHost): ApplyHost => {
      const step = async (script?: Script) => {
        if (script && !script.repeatable) changes.push(JSON.stringify(script.vars))
        if (changes.length >= killAt) throw new Killed()
      }
      // The controllers work while tsplay waits.
      const wait = () => reconcile().then(() => host.query({ body: ':' }))
      return {
        ...host,
        run: (script) => step(script).then(() => host.run(script)),
        stream: (script, pipes) => step(script).then(() => host.stream!(script, pipes)),
        query: (script) => step().then(() => (script.vars?.pause ? wait() : host.query(script))),
        peer: (other) => mortal(nodes.host(other)),
      }
    }
    const server = localHost(['dash'], api.env())
    const host = { ...server, ...mortal(module === 'kube_volume_hold' ? nodes.host('a') : server) }
    const common = { sites, kubectl: 'kubectl', wait: 5 }
    const { shape } = findModule(module)!.args as unknown as { shape: object }
    const { fields } = await runModule(
      findModule(module)!,
      { ...Object.fromEntries(Object.entries(common).filter(([key]) => key in shape)), ...args },
      { host, controller: localController(api.home()) },
      true,
    )
    state.result = fields
    return changes
  }
  const holders = () => ['a', 'b'].filter((node) => existsSync(nodes.pathOn(node, path)))
  return {
    ...{ name, path, nodes, state, run, reconcile, holders, nodeOfVolume },
    writeOn: (node: string) => write(node),
    /** Expects that only the node of the PV has the directory, with all records, and that nothing else is left. */
    async expectSettled(): Promise<string> {
      await reconcile()
      const node = await nodeOfVolume()
      const left = ['a', 'b'].flatMap((each) =>
        existsSync(nodes.pathOn(each, volumesDir)) ? readdirSync(nodes.pathOn(each, volumesDir)) : [],
      )
      expect([holders(), left.length, nodes.sh(node, path, 'cat records')]).toEqual([
        [node],
        1,
        state.written,
      ])
      const { items } = await api.get('pv')
      expect(items).toMatchObject([
        { spec: { persistentVolumeReclaimPolicy: 'Delete', claimRef: volume.spec.claimRef } },
      ])
      expect(await api.kubectl('get', 'nodes', '-l', 'tsplay.dev/moving-volumes', '-o', 'name')).toBe('')
      return node
    },
  }
}

it.each(shellNames)('backs a volume up, brings it back and moves it, under %s', async (shell) => {
  const { name, path, nodes, state, run, expectSettled } = await application(
    shell === 'busybox' ? [shell, 'ash'] : [shell],
  )
  const backup = mkdtempSync(join(nodes.top, 'backup-'))
  await run('kube_volume_backup', { backup, hosts: ['a', 'b'] })
  const { failures } = state.result
  await run('kube_volume_plan', { request: { leaving: ['a'], drained: ['a'] } })
  // This shell prefers its own tar.
  if (shell === 'busybox')
    return expect([failures, state.result.plan]).toEqual([
      [`the backup lacks default/${name}: a lacks GNU tar`],
      { moves: [], obstacles: { [`pvc-${name}`]: 'a lacks GNU tar' } },
    ])
  expect([failures, state.result.plan]).toMatchObject([[], { moves: [{ from: 'a', to: 'b' }] }])

  rmSync(nodes.pathOn('a', path), { recursive: true })
  await api.setStatus(`pod/${name}-0`, { ...states.waiting, phase: 'Pending' })
  await run('kube_provisioned_volumes')
  expect(state.result.volumes).toMatchObject([{ path }])
  await run('kube_volume_hold', { paths: [path] })
  expect(statSync(nodes.pathOn('a', path)).isFile()).toBe(true)
  await run('kube_volume_check', { backup, hosts: ['a', 'b'] })
  expect(state.result.missing).toMatchObject([{ name: `volume default/${name}` }])
  await run('kube_volume_restore', { backup, scope: 'missing' })
  expect(await expectSettled()).toBe('a')
  await run('kube_volume_move', request)
  expect(await expectSettled()).toBe('b')
})

it('loses no record if the run is killed before any of its changes', { timeout: 0 }, async () => {
  const whole = await application()
  const changes = await whole.run('kube_volume_move', request)
  expect(await whole.expectSettled()).toBe('b')
  const all = changes.map((_, at) => at + 1)
  const ends: string[] = []
  const withoutVolume = all.filter((number) => /pvc-.*finalizers\W+null/.test(changes[number - 2] ?? ''))
  expect(withoutVolume).toHaveLength(2)
  for (const killAt of isSlow ? all : withoutVolume) {
    const { run, reconcile, expectSettled } = await application()
    await expect(run('kube_volume_move', request, killAt)).rejects.toThrow(Killed)
    await reconcile()
    await run('kube_volume_settle')
    ends.push(await expectSettled())
  }
  expect(ends.join('')).toMatch(/^a+b+$/)
})

it('keeps the volume and the pod where a budget forbids the eviction, unless the drain is forced', async () => {
  const { name, run, expectSettled } = await application()
  await api.create({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name },
    spec: { minAvailable: 1, selector: { matchLabels: { name } } },
  })
  await api.setStatus(`pdb/${name}`, {
    observedGeneration: 1,
    disruptionsAllowed: 0,
    currentHealthy: 1,
    desiredHealthy: 1,
    expectedPods: 1,
  })
  const hurried = { ...request, nodes: [{ name: 'a', drain: { timeout: 2 } }] }
  await expect(run('kube_volume_move', hurried)).rejects.toThrow(
    /was not moved to b, and stays on a: .*PodDisruptionBudget/,
  )
  expect(await expectSettled()).toBe('a')
  await run('kube_volume_move', { ...hurried, force: true })
  expect(await expectSettled()).toBe('b')
})

it('switches back if no container has started on the copy', async () => {
  const { state, run, expectSettled } = await application()
  state.onB = 'waiting'
  await expect(run('kube_volume_move', { ...request, wait: 2 })).rejects.toThrow(
    /no container could start on b.*is back on a.*ErrImagePull/,
  )
  expect(await expectSettled()).toBe('a')
})

it('keeps both directories once a container has run, also if its pod is replaced by one that cannot start', async () => {
  const { name, state, run, holders, nodeOfVolume, writeOn, expectSettled } = await application()
  const hurried = { ...request, wait: 2 }
  state.onB = 'crashed'
  await expect(run('kube_volume_move', hurried)).rejects.toThrow(/is on b now, but .*CrashLoopBackOff/)
  writeOn('b')
  await api.setStatus(`pod/${name}-0`, states.waiting)
  await expect(run('kube_volume_move', hurried)).rejects.toThrow(/is on b now, but .*ErrImagePull/)
  expect([holders(), await nodeOfVolume()]).toEqual([['a', 'b'], 'b'])
  await api.setStatus(`pod/${name}-0`, ready)
  await run('kube_volume_settle')
  expect(await expectSettled()).toBe('b')
})
