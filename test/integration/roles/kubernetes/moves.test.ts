import { existsSync, readdirSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { pathOf } from '../../../../roles/lib/volumes/provisioned.js'
import type { ApplyHost } from '../../../../runner/modules/kit/module.js'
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
async function application() {
  const name = `db${++count}`
  const nodes = localNodes()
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
  const state = { written: '', onB: 'ready' as keyof typeof states }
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
  /** Runs a module. The run dies before its change number `killAt`. Returns the number of its changes. */
  async function run(module: string, args: object = {}, killAt = Infinity): Promise<number> {
    let changes = 0
    const mortal = (host: ApplyHost): ApplyHost => {
      const step = async (isChange: boolean) => {
        if (isChange) changes += 1
        if (changes >= killAt) throw new Killed()
      }
      // The controllers work while tsplay waits.
      const wait = () => reconcile().then(() => host.query({ body: ':' }))
      return {
        ...host,
        run: (script) => step(!script.repeatable).then(() => host.run(script)),
        stream: (script, pipes) => step(!script.repeatable).then(() => host.stream!(script, pipes)),
        query: (script) => step(false).then(() => (script.vars?.pause ? wait() : host.query(script))),
        peer: (other) => mortal(nodes.host(other)),
      }
    }
    const host = mortal(localHost(['dash'], api.env()))
    await runModule(
      findModule(module)!,
      { sites, kubectl: 'kubectl', wait: 5, ...args },
      { host, controller: localController(api.home()) },
      true,
    )
    return changes
  }
  const holders = () => ['a', 'b'].filter((node) => existsSync(nodes.pathOn(node, path)))
  return {
    ...{ name, state, run, reconcile, holders, nodeOfVolume },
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

it('loses no record if the run is killed before any of its changes', { timeout: 0 }, async () => {
  const whole = await application()
  const changes = await whole.run('kube_volume_move', request)
  expect(await whole.expectSettled()).toBe('b')
  const all = Array.from({ length: changes }, (_, at) => at + 1)
  const ends: string[] = []
  // The quick points are the two moments without a PV.
  for (const killAt of isSlow ? all : [14, changes - 8]) {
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
