import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { apply, expectNodes, failingCommand, tsplayApply } from '../shared/apply.js'
import { readPlan } from '../shared/plan.js'
import { createWithBlockedPods } from '../shared/unfinished.js'

const failingApply = (cluster: Cluster) => failingCommand(cluster, 'apply', '-e', 'kubeadm_timeout=4')

async function expectCheckFirst(cluster: Cluster, host: string, subject: RegExp): Promise<void> {
  const [step] = (await readPlan(cluster, 'apply')).steps
  assert.deepEqual([step?.action, step?.nodes], ['check', [host]])
  assert.match(step?.note ?? '', subject)
}

export async function blockedPods(cluster: Cluster): Promise<void> {
  cluster.set({ firewall_enable: false, api_vip: undefined })
  await createWithBlockedPods(cluster)
}

/** A node that becomes NotReady is only a warning, until a run has waited for it in vain. */
export async function unreadyNode(cluster: Cluster): Promise<void> {
  const file = '/etc/cni/net.d/00-broken.conflist'
  await cluster.sh('agent-1', `echo broken >${file}`)
  await eventually(async () => assert.match(await cluster.kubectl('get node agent-1'), /NotReady/))
  assert.match(await tsplayApply(cluster), /agent-1 is NotReady.*No changes/s)
  cluster.set({ cluster_node_labels: { round: 'ready' } })
  await failingApply(cluster)
  await expectCheckFirst(cluster, 'agent-1', /readiness/)
  await cluster.failsWith(['timeout', 'agent-1'], 'apply', '--yes', 'kubeadm_timeout=4')
  await cluster.sh('agent-1', `rm ${file}`)
  await apply(cluster)
  await expectNodes(cluster, 'agent-1', 'server-1')
}

export async function stoppedDns(cluster: Cluster): Promise<void> {
  await cluster.kubectl('cordon server-1 agent-1')
  await cluster.kubectl('-n kube-system delete pods --selector k8s-app=kube-dns')
  cluster.set({ cluster_node_labels: { round: 'dns' } })
  await failingApply(cluster)
  await expectCheckFirst(cluster, 'server-1', /CoreDNS/)
  await failingApply(cluster)
  await cluster.kubectl('uncordon server-1 agent-1')
  await apply(cluster)
}

/** Edits of an addon stay until its own inputs change. The plan names them then. */
export async function editedAddons(cluster: Cluster): Promise<void> {
  const workloads = '-n kube-system deployment/coredns daemonset/kube-proxy'
  const limits = () =>
    cluster.kubectl(
      `get ${workloads} -o jsonpath={.items[*].spec.template.spec.containers[0].resources.limits.memory}`,
    )
  const named = async () =>
    (await readPlan(cluster, 'apply')).warnings.flatMap(
      (warning) => warning.match(/\w+ kube-system\/\S+: .*?(?=\. )/g) ?? [],
    )
  await cluster.kubectl(`set resources ${workloads} --limits=memory=400Mi`)
  // As 0.7.0 has left it.
  await cluster.sh('server-1', "sed -i '/^[a-z]*_addon /d' /etc/kubernetes/tsplay/state")
  const config = cluster.vars.kubeadm_cluster_config as { scheduler: { extraArgs: object } }
  cluster.set({
    kubeadm_cluster_config: { ...config, scheduler: { extraArgs: { ...config.scheduler.extraArgs, v: 1 } } },
  })
  assert.deepEqual(await named(), [])
  await apply(cluster)
  assert.equal(await limits(), '400Mi 400Mi')

  cluster.set({
    kubeadm_proxy_config: { ...(cluster.vars.kubeadm_proxy_config as object), configSyncPeriod: '20m' },
  })
  assert.deepEqual(await named(), [
    'DaemonSet kube-system/kube-proxy: containers[kube-proxy].resources.limits.memory',
  ])
  await apply(cluster)
  assert.equal(await limits(), '400Mi')

  cluster.set({ kubeadm_patches: [{ target: 'corednsdeployment', patch: { spec: { minReadySeconds: 1 } } }] })
  assert.deepEqual(await named(), [
    'Deployment kube-system/coredns: containers[coredns].resources.limits.memory',
  ])
  await apply(cluster)
  assert.equal(await limits(), '170Mi')
}
