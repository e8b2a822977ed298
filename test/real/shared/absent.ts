import assert from 'node:assert/strict'
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { kubernetesTools } from '../../support/api-server.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readReport } from '../driver/report.js'
import { echoFiles } from '../objects/repository.js'
import { tsplayApply } from './apply.js'
import { createVolume, directoryOf, imageOf } from './in-use.js'
import { planIn } from './plan.js'

export const readerPod = (image: string): string => `apiVersion: v1
kind: Pod
metadata: { name: reader }
spec:
  restartPolicy: Never
  volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
  containers: [{ name: main, image: "${image}", command: [cat, /data/invoice], volumeMounts: [{ name: data, mountPath: /data }] }]`

/** Requests a chart next to the inventory, whose ConfigMap has this value. */
function setChart(cluster: Cluster, value: string): void {
  for (const [name, text] of Object.entries(echoFiles('shop', '1.0.0'))) {
    const path = join(cluster.dir, 'shop', name)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
  }
  const objects = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shop' }, data: { value } }]
  cluster.set({
    cluster_charts: [{ name: 'shop', chart: './shop', namespace: 'default', values: { objects } }],
  })
}

/** Returns the state and the version of each node. */
async function nodesOf(cluster: Cluster): Promise<Record<string, string>> {
  const rows = (await cluster.kubectl('get nodes --no-headers')).split('\n').map((line) => line.split(/ +/))
  return Object.fromEntries(rows.map(([name, state, , , version]) => [name, `${state} ${version}`]))
}

/** Installs a chart, writes a file into a volume of agent-1, and cuts that host. */
export async function cutAgent(cluster: Cluster): Promise<void> {
  const { root } = cluster.lab.hosts.find(({ name }) => name === 'server-1')!
  if (isKubeadm(cluster))
    copyFileSync(join(kubernetesTools, 'helm3/bin/helm'), join(root, 'usr/local/bin/helm'))
  setChart(cluster, 'old')
  await tsplayApply(cluster, '--yes')
  await createVolume(cluster, 'agent-1')
  await cluster.kubectl("exec orders -- sh -c 'echo paid >/data/invoice'")
  await cluster.sh('agent-1', `sync ${directoryOf(cluster)}/invoice`)
  await cluster.lab.cut('agent-1')
  await eventually(async () => assert.match((await nodesOf(cluster))['agent-1']!, /^NotReady/))
}

/** Adds a node, changes the chart, and upgrades to the release of the inventory. */
export async function applyWithoutAgent(cluster: Cluster, release: string): Promise<void> {
  const before = await nodesOf(cluster)
  cluster.setAgents(['agent-1', 'agent-2'])
  setChart(cluster, 'new')
  assert.match(await tsplayApply(cluster, '--yes', '--skip-unreachable'), /has left out agent-1/)
  const ready = `Ready ${release}`
  assert.deepEqual(await nodesOf(cluster), { ...before, 'server-1': ready, 'agent-2': ready })
  assert.equal(await cluster.kubectl('get configmap shop -o jsonpath={.data.value}'), 'new')
  // Without --yes, a plan with changes fails.
  const again = await tsplayApply(cluster, '--skip-unreachable', '--output=jsonl')
  assert.deepEqual(planIn(readReport(again)).skipped, ['agent-1'])
}

/** Boots the agent. One apply must give it the release, and open its firewall for the new node. */
export async function catchUp(cluster: Cluster): Promise<void> {
  await cluster.lab.boot('agent-1')
  await eventually(async () => assert.match((await nodesOf(cluster))['agent-1']!, /^Ready/))
  assert.match((await cluster.tsplay(['status'])).stdout, /agent-1 lacks the upgrade.*firewall\s+rules/s)
  await tsplayApply(cluster, '--yes')
  assert.equal(new Set(Object.values(await nodesOf(cluster))).size, 1)
  for (const host of ['server-1', 'agent-1', 'agent-2'])
    assert.match(await cluster.sh(host, 'ufw status'), /Status: active/)
  await cluster.play('verify')
  await cluster.kubectl(`apply -f - <<'END'\n${readerPod(await imageOf(cluster))}\nEND`)
  await eventually(async () => assert.equal(await cluster.kubectl('logs reader'), 'paid'))
  await cluster.tsplay(['plan', '--fail-on-change'])
}
