import assert from 'node:assert/strict'
import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { kubernetesTools } from '../../support/api-server.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { placeHosts, readCluster } from '../driver/inventory.js'
import { oneLine } from '../driver/program.js'
import { readReport } from '../driver/report.js'
import { createCanaries } from './canaries.js'
import { planIn, stepsIn } from './plan.js'
import { expectVoters, readStatus } from './status.js'

export const tsplayApply = async (cluster: Cluster, ...options: string[]): Promise<string> =>
  (await cluster.tsplay(['apply', ...options])).stdout

/** Runs a command with `--yes`, asserts that a task fails, and returns the output as one line. */
export const failingCommand = async (cluster: Cluster, ...words: string[]): Promise<string> =>
  oneLine((await cluster.tsplay([...words, '--yes'], { exitCodes: [2] })).stdout)

/** Applies the inventory, and then again without a terminal, where a plan with changes fails. Returns the first output. */
export async function apply(cluster: Cluster, ...options: string[]): Promise<string> {
  const output = await tsplayApply(cluster, '--yes', ...options)
  await tsplayApply(cluster, ...options)
  return output
}

const appliedPlan = async (cluster: Cluster, ...options: string[]) =>
  planIn(readReport(await apply(cluster, ...options, '--output=jsonl')))

export function setHosts(cluster: Cluster, server: string[], agent: string[]): void {
  const group = readCluster(cluster.inventory)
  placeHosts(cluster.lab, group, { server, [isKubeadm(cluster) ? 'agent' : 'general']: agent })
  writeFileSync(cluster.inventory, stringify({ k3s_cluster: group }, { version: '1.1' }))
}

export async function expectNodes(cluster: Cluster, ...names: string[]): Promise<void> {
  await eventually(async () => {
    const lines = (await cluster.kubectl('get nodes --no-headers')).split('\n')
    const found = lines.map((line) => line.split(/ +/, 2).join(' '))
    assert.deepEqual(
      found,
      names.toSorted().map((name) => `${name} Ready`),
    )
  })
}

export const expectWiped = (cluster: Cluster, host: string) =>
  cluster.sh(
    host,
    '! pgrep -x "kubelet|k3s-server|k3s-agent|etcd" && test ! -e /var/lib/rancher/k3s/agent -a ! -e /etc/kubernetes/kubelet.conf',
  )

export const servers = ['server-1', 'server-2', 'server-3']

/** Creates three servers, and adds two agents. */
export async function applyCreate(cluster: Cluster): Promise<void> {
  setHosts(cluster, servers, [])
  assert.deepEqual(stepsIn(await appliedPlan(cluster), 'create'), ['create server-1'])
  setHosts(cluster, servers, ['agent-1', 'agent-2'])
  const { steps } = await appliedPlan(cluster)
  assert.deepEqual(steps.find(({ action }) => action === 'join')?.nodes, ['agent-1', 'agent-2'])
  await expectNodes(cluster, ...servers, 'agent-1', 'agent-2')
  await createCanaries(cluster)
}

/** Changes a setting, a label and a taint, and deletes the last two. Those of others stay. */
export async function applyMarks(cluster: Cluster): Promise<void> {
  const node = async () => JSON.parse(await cluster.kubectl('get node agent-1 -o json'))
  cluster.set({
    cluster_node_labels: { rack: 'r1' },
    cluster_node_taints: ['slow=true:PreferNoSchedule'],
    ...(isKubeadm(cluster)
      ? { kubeadm_kubelet_config: { ...(cluster.vars.kubeadm_kubelet_config as object), maxPods: 99 } }
      : { agent_config_yaml: 'kubelet-arg: [max-pods=99]' }),
  })
  await cluster.kubectl('label node agent-1 theirs=yes')
  await cluster.kubectl('taint node agent-1 theirs=yes:PreferNoSchedule')
  await apply(cluster)
  await eventually(async () => assert.equal((await node()).status.capacity.pods, '99'))
  assert.equal((await node()).metadata.labels.rack, 'r1')
  cluster.set({ cluster_node_labels: undefined, cluster_node_taints: undefined })
  const rack = (await appliedPlan(cluster)).settings.find(({ name }) => name === 'label rack')
  assert.deepEqual([rack?.before, rack?.after], ['r1', null])
  const { metadata, spec } = await node()
  assert.deepEqual([metadata.labels.rack, metadata.labels.theirs], [undefined, 'yes'])
  assert.deepEqual(spec.taints, [{ key: 'theirs', value: 'yes', effect: 'PreferNoSchedule' }])
}

const claim =
  'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: shop }\nspec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }'

/** Deletes a chart of kubeadm, or a file of extra_manifests, that has a claim. */
export async function applyAddons(cluster: Cluster): Promise<void> {
  const manifest = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\n---\n${claim}\n`
  const found = async () =>
    (await cluster.kubectl('get configmap,pvc -o name')).match(/\/shop$/gm)?.length ?? 0
  if (isKubeadm(cluster)) {
    copyFileSync(join(kubernetesTools, 'helm3/bin/helm'), cluster.pathOn('server-1', 'usr/local/bin/helm'))
    await cluster.sh(
      'server-1',
      `mkdir -p /srv/shop/templates && cd /srv/shop && echo '{ apiVersion: v2, name: shop, version: 1.0.0 }' >Chart.yaml && echo '${manifest}' >templates/all.yaml`,
    )
    cluster.set({ cluster_charts: [{ name: 'shop', chart: '/srv/shop' }] })
  } else {
    writeFileSync(join(cluster.dir, 'shop.yaml'), manifest)
    cluster.set({ extra_manifests: [join(cluster.dir, 'shop.yaml')] })
  }
  await apply(cluster)
  await eventually(async () => assert.equal(await found(), 2))
  cluster.set({ cluster_charts: undefined, extra_manifests: undefined })
  assert.match(
    await tsplayApply(cluster, '--yes'),
    /is kept\s+To delete it with PersistentVolumeClaim default\/shop/,
  )
  assert.equal(await found(), 2)
  await apply(cluster, '-e', 'discard_data=true')
  assert.equal(await found(), 0)
}

/** Deletes the line of an agent. */
export async function applyPrune(cluster: Cluster): Promise<void> {
  setHosts(cluster, servers, ['agent-1'])
  assert.match(await tsplayApply(cluster, '--yes'), /no longer in the inventory: agent-2/)
  await expectNodes(cluster, ...servers, 'agent-1', 'agent-2')
  await apply(cluster, '--prune')
  await expectNodes(cluster, ...servers, 'agent-1')
  await expectWiped(cluster, 'agent-2')
}

/** Replaces a working server with the former agent. */
export async function applyServer(cluster: Cluster): Promise<void> {
  setHosts(cluster, ['server-1', 'server-2', 'agent-2'], ['agent-1'])
  const plan = await appliedPlan(cluster, '--prune')
  assert.deepEqual(stepsIn(plan, 'join', 'leave', 'wipe'), [
    'join agent-2',
    'leave server-3',
    'wipe server-3',
  ])
  await expectNodes(cluster, 'server-1', 'server-2', 'agent-2', 'agent-1')
  await expectWiped(cluster, 'server-3')
  expectVoters(await readStatus(cluster), 3)
}

/** Replaces a dead server. Its etcd member must leave before another can join. */
export async function applyDead(cluster: Cluster): Promise<void> {
  await cluster.lab.cut('agent-2')
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-2'), /NotReady/))
  setHosts(cluster, servers, ['agent-1'])
  assert.match(
    await apply(cluster, '--prune'),
    /remove agent-2 from the cluster.*join server-3.*agent-2 was not found/s,
  )
  await expectNodes(cluster, ...servers, 'agent-1')
  expectVoters(await readStatus(cluster), 3)
}
