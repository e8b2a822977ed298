/** Steps on a cluster of three servers and two agents that an earlier release has created. */
import assert from 'node:assert/strict'
import { eventually } from '../canaries.js'
import { expectNodes, expectWiped, servers, setHosts, tsplay, tsplayApply } from './apply.js'
import { type AnyCluster, isKubeadm } from './cluster.js'
import { createVolume, readOrder } from './in-use.js'

export async function createByEarlier(cluster: AnyCluster, checkout: string | undefined): Promise<void> {
  assert.ok(checkout, 'this step needs --earlier DIR')
  setHosts(cluster, servers, ['agent-1', 'agent-2'])
  await tsplay(cluster, ['cluster.yaml'], checkout)
}

export async function earlierSetting(cluster: AnyCluster): Promise<void> {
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
export async function earlierShrink(cluster: AnyCluster): Promise<void> {
  await createVolume(cluster, 'agent-2')
  const pool = isKubeadm(cluster) ? 'agent' : 'general'
  await tsplay(cluster, ['scale', '--yes', '-e', `pool=${pool}`, '-e', 'replicas=1'])
  await expectNodes(cluster, ...servers, 'agent-2')
  await expectWiped(cluster, 'agent-1')
  assert.equal(await readOrder(cluster), 'one')
  setHosts(cluster, servers, ['agent-2'])
}

export async function earlierServer(cluster: AnyCluster): Promise<void> {
  const next = ['server-1', 'server-2', 'agent-1']
  setHosts(cluster, next, ['agent-2'])
  await tsplayApply(cluster, '--yes', '--prune')
  await expectNodes(cluster, ...next, 'agent-2')
  await expectWiped(cluster, 'server-3')
  assert.match(await cluster.play('status'), /etcd: 3 of 3 members vote/)
  await eventually(async () => assert.equal(await readOrder(cluster), 'one'))
}
