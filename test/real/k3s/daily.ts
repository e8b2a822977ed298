import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '../driver/eventually.js'
import { busybox, runsContainers } from '../shared/canaries.js'
import { readStatus } from '../shared/status.js'
import type { ExampleCluster } from './example.js'
import { leftovers } from './leftovers.js'
import { pluginManifest } from './network-plugin.js'

/** Checks that playbooks skip a spare host until its pool grows. The host then joins, with a label that is set through the API. */
export async function pools(cluster: ExampleCluster): Promise<void> {
  const { pool, agent, spare } = cluster.topology
  cluster.placeGroups({ [pool]: [spare, agent] })
  await cluster.play('upgrade')
  assert.equal(await cluster.sh(spare, leftovers), '')
  cluster.set({ cluster_pool_sizes: { [pool]: 1 } })
  await cluster.lab.cut(spare)
  await cluster.changesNothing('cluster')
  assert.doesNotMatch(await cluster.play('status'), new RegExp(`${spare}: `))
  await cluster.lab.boot(spare)
  await cluster.play('stop')
  await cluster.play('start')
  assert.equal(await cluster.sh(spare, leftovers), '')
  await cluster.refuses(['pool', 'cluster_pool_sizes'], 'scale', `pool=${pool}`, 'replicas=2')
  cluster.set({
    cluster_pool_sizes: { [pool]: 2 },
    cluster_node_labels: { 'node-role.kubernetes.io/worker': 'true' },
  })
  await cluster.play('scale')
  assert.match(await cluster.kubectl(`get node ${spare}`), / Ready +worker /)
  await cluster.changesNothing('scale')
}

/** Writes hooks that log their calls to /var/tmp/hooks, and returns the variables that enable them. */
function hooks(cluster: ExampleCluster): string[] {
  return ['before', 'after'].map((time) => {
    const task = `- shell: test <%= vars.hook_passes ?? 1 %> = 1 && echo ${time} <%= cluster_node_action %> >>/var/tmp/hooks\n`
    writeFileSync(join(cluster.dir, `${time}.yaml`), task)
    return `k3s_${time}_node=${time}.yaml`
  })
}

/** Checks that a failed hook or a disruption budget blocks node removal, and a pod selector unblocks it. Needs `pools`. */
export async function budget(cluster: ExampleCluster): Promise<void> {
  const { pool, spare } = cluster.topology
  await cluster.kubectl(`apply -f - <<END
apiVersion: v1
kind: Pod
metadata: { name: storage, labels: { app: storage } }
spec: { nodeName: ${spare}, containers: [{ name: main, image: "${await busybox(cluster)}", command: [sleep, "86399"] }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: keep-storage }
spec: { minAvailable: 1, selector: { matchLabels: { app: storage } } }
END`)
  await eventually(async () => assert.match(await cluster.kubectl('get pod storage'), /Running/))
  cluster.set({ cluster_pool_sizes: { [pool]: 1 } })
  await cluster.refuses(['unhealthy', 'cluster_pool_sizes'], 'status', 'strict=true')
  await cluster.refuses(
    ['wrong-setting', 'pod_selecter'],
    'upgrade',
    '{"cluster_drain":{"pod_selecter":"a"}}',
  )
  await cluster.refuses(
    ['not-removed', 'keep-storage', 'default/storage'],
    'scale',
    '{"cluster_drain":{"timeout":3}}',
  )
  const selector = '{"cluster_drain":{"pod_selector":"app!=storage"}}'
  await cluster.refuses(/before\.yaml/, 'scale', selector, ...hooks(cluster), 'hook_passes=0')
  assert.match(await cluster.kubectl(`get node ${spare}`), / Ready /)
  await cluster.play('scale', selector, ...hooks(cluster))
  assert.equal(await cluster.sh(spare, `cat /var/tmp/hooks; ${leftovers}`), 'before remove\nafter remove')
  await cluster.kubectl('delete pod storage --force --ignore-not-found')
  cluster.set({ cluster_pool_sizes: {} })
  cluster.placeGroups({})
}

/** Checks that playbooks either honour --limit or reject it before changing anything. */
export async function limit(cluster: ExampleCluster): Promise<void> {
  const { agent } = cluster.topology
  const limitArg = `--limit=${agent}`
  assert.doesNotMatch(
    await cluster.play('reboot', limitArg, 'drain=true', ...hooks(cluster)),
    /no host matches/,
  )
  cluster.set({ agent_config_yaml: { 'kubelet-arg': ['max-pods=100'] } })
  await cluster.play('cluster', limitArg, ...hooks(cluster))
  assert.equal(
    await cluster.sh(agent, 'xargs </var/tmp/hooks'),
    'before reboot after reboot before restart after restart',
  )
  assert.deepEqual((await readStatus(cluster, '--limit=server-1')).nodes_not_in_inventory, [])
  for (const playbook of ['token', 'restore', 'secrets-encryption'])
    await cluster.refuses(['limit', 'server-1'], playbook, limitArg, 'rotate=true')
  await cluster.refuses(['limit', agent], 'remove-node', '--limit=server-1', `node=${agent}`)
}

/** Creates a cluster without flannel, and checks that a network plugin in `cluster_manifests` makes it Ready. Run after `reset`. */
export async function plugin(cluster: ExampleCluster): Promise<void> {
  const faults = '/etc/tsplay-lab/k3s-faults.json'
  if (!runsContainers(cluster))
    await cluster.onAll(
      `mkdir -p /etc/tsplay-lab; echo '{"faults":{"node-ready":{"mode":"fail"}}}' >${faults}`,
    )
  cluster.set({ server_config_yaml: { 'flannel-backend': 'none' }, k3s_network_policy: false })
  assert.match(await cluster.play('cluster'), /until you install a network/)
  const file = join(cluster.dir, 'plugin.yaml')
  cluster.set({ cluster_manifests: [file] })
  writeFileSync(file, 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: no-plugin }\n')
  await cluster.refuses(['timeout', 'network not ready'], 'cluster', 'k3s_ready_timeout=1')
  if (!runsContainers(cluster)) return
  writeFileSync(file, await pluginManifest(cluster))
  assert.match(await cluster.play('cluster'), /Pods on 2 nodes respond/)
  assert.doesNotMatch(await cluster.kubectl('get nodes'), /NotReady/)
}
