/** Steps on a cluster of three servers and two agents that an earlier release has created. */
import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { options } from '../driver/options.js'
import { buildIn } from '../driver/program.js'
import { apply, expectNodes, expectWiped, servers, setHosts, tsplayApply } from './apply.js'
import { contextOf, latestBackup } from './backups.js'
import { createCanaries } from './canaries.js'
import { createVolume, readOrder } from './in-use.js'
import { expectVoters, readStatus } from './status.js'

export const earlierSteps = [
  'earlierCreate',
  'earlierKept',
  'earlierBackup',
  'earlierSetting',
  'earlierShrink',
  'earlierServer',
  'earlierAgent',
]

async function byEarlier(cluster: Cluster, command: string): Promise<void> {
  assert.ok(options.earlier, 'this step needs --earlier DIR')
  await cluster.tsplay([command], { build: buildIn(resolve(options.earlier)) })
}

export async function earlierCreate(cluster: Cluster): Promise<void> {
  setHosts(cluster, servers, ['agent-1', 'agent-2'])
  cluster.set({ kubeadm_network_policy: undefined })
  await byEarlier(cluster, 'cluster.yaml')
  await createCanaries(cluster)
}

/** The plan has only tsplay's own scripts and the timer of the backups, and no service or part of the control plane restarts. */
export async function earlierKept(cluster: Cluster): Promise<void> {
  const script =
    'systemctl show -P MainPID k3s k3s-agent kubelet containerd; pidof kube-apiserver etcd || true'
  const pids = () => cluster.onAll(script, [...new Set([...cluster.hosts, 'agent-2'])])
  const before = await pids()
  const plan = JSON.parse((await cluster.run(['plan', '-i', 'inventory.yaml', '-o', 'json'])).stdout)
  const changes: string[] = plan.changes.map(({ text }: { text: string }) => text)
  assert.deepEqual(
    [
      plan.steps,
      changes.filter(
        (text) => !/tsplay-scripts|backup|^record the state$|^reload the unit files$/.test(text),
      ),
    ],
    [[], []],
  )
  await apply(cluster)
  assert.deepEqual(await pids(), before)
}

export async function earlierBackup(cluster: Cluster): Promise<void> {
  await byEarlier(cluster, 'backup')
  await cluster.kubectl('create namespace later')
  await cluster.play('restore', `backup=${latestBackup(cluster)}`, `confirm=${contextOf(cluster)}`)
  assert.doesNotMatch(await cluster.kubectl('get namespaces -o name'), /later/)
}

export async function earlierSetting(cluster: Cluster): Promise<void> {
  cluster.set(
    isKubeadm(cluster)
      ? { kubeadm_kubelet_config: { ...(cluster.vars.kubeadm_kubelet_config as object), maxPods: 99 } }
      : { agent_config_yaml: 'kubelet-arg: [max-pods=99]' },
  )
  await tsplayApply(cluster, '--yes')
  await eventually(async () =>
    assert.equal(await cluster.kubectl("get node agent-1 -o 'jsonpath={.status.capacity.pods}'"), '99'),
  )
}

/** The last agent has a volume, so the first one leaves. */
export async function earlierShrink(cluster: Cluster): Promise<void> {
  await createVolume(cluster, 'agent-2')
  const pool = isKubeadm(cluster) ? 'agent' : 'general'
  await cluster.tsplay(['scale', '--yes', '-e', `pool=${pool}`, '-e', 'replicas=1'])
  await expectNodes(cluster, ...servers, 'agent-2')
  await expectWiped(cluster, 'agent-1')
  assert.equal(await readOrder(cluster), 'one')
  setHosts(cluster, servers, ['agent-2'])
}

/** The servers after `earlierServer`. */
const next = ['server-1', 'server-2', 'agent-1']

export async function earlierServer(cluster: Cluster): Promise<void> {
  setHosts(cluster, next, ['agent-2'])
  await tsplayApply(cluster, '--yes', '--prune')
  await expectNodes(cluster, ...next, 'agent-2')
  await expectWiped(cluster, 'server-3')
  expectVoters(await readStatus(cluster), 3)
  await eventually(async () => assert.equal(await readOrder(cluster), 'one'))
}

export async function earlierAgent(cluster: Cluster): Promise<void> {
  setHosts(cluster, next, ['agent-2', 'server-3'])
  await apply(cluster)
  await expectNodes(cluster, ...next, 'agent-2', 'server-3')
}
