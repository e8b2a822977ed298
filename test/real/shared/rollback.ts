import assert from 'node:assert/strict'
import { combine } from '../../../runner/expression/helpers/data.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { planIn } from './plan.js'

function badSettings(cluster: Cluster): Record<string, unknown>[] {
  const { vars } = cluster
  if (!isKubeadm(cluster))
    return ['kube-apiserver-arg', 'kubelet-arg'].map((flag) => ({
      extra_server_args: `${vars.extra_server_args ?? ''} --${flag}=no-such-flag=1`,
    }))
  const apiServer = { extraArgs: { 'no-such-flag': '1' } }
  return [
    { kubeadm_cluster_config: combine(vars.kubeadm_cluster_config ?? {}, { apiServer }) },
    { kubeadm_kubelet_args: { ...(vars.kubeadm_kubelet_args as object), 'no-such-flag': '1' } },
  ]
}

/** Gives the API server, and then the kubelet, a wrong flag. Each run must fail, and leave a cluster that matches the former inventory. */
export async function badFlags(cluster: Cluster): Promise<void> {
  const others = cluster.hosts.slice(1)
  const script = 'systemctl show -P MainPID k3s k3s-agent kubelet; pidof kube-apiserver || true'
  const pids = () => Promise.all(others.map((host) => cluster.sh(host, script)))
  const before = await pids()
  for (const settings of badSettings(cluster)) {
    const former = Object.fromEntries(Object.keys(settings).map((name) => [name, cluster.vars[name]]))
    cluster.set(settings)
    const failure = await cluster.failsWith(['node-failed', 'unknown flag: --no-such-flag'], 'cluster')
    assert.match(failure, /the node works again/)
    if (!isKubeadm(cluster)) assert.doesNotMatch(failure, /waited 300 s/)
    cluster.set(former)
    // A restarted kubelet reports its pods as not ready until it has probed them.
    await eventually(() => cluster.play('status', 'strict=true'))
    assert.deepEqual(planIn(await cluster.report('cluster', '--check')).steps, [])
  }
  assert.deepEqual(await pids(), before)
}

/** Gives the only server of k3s values that end it after its start. The controller manager does so once the node is Ready. */
export async function badValues(cluster: Cluster): Promise<void> {
  const former = cluster.vars.extra_server_args
  for (const [argument, cause] of [
    ['kube-proxy-arg=proxy-mode=nftable', 'ends after each start'],
    ['kube-controller-manager-arg=cluster-signing-kubelet-client-key-file=/missing', 'the controllers crash'],
  ] as const) {
    cluster.set({ extra_server_args: `${former ?? ''} --${argument}` })
    assert.match(await cluster.failsWith(['node-failed', cause], 'cluster'), /the (node|API) works again/)
    cluster.set({ extra_server_args: former })
    await eventually(() => cluster.play('status', 'strict=true'))
  }
}
