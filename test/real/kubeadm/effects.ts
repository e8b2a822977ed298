import assert from 'node:assert/strict'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { sourceSettings } from '../network/lists.js'
import { latestBackup } from '../shared/backups.js'
import { readPlan } from '../shared/plan.js'
import { readStatus } from '../shared/status.js'
import { breakApi } from './api-down.js'

const server = 'server-1'
const manifests = '/etc/kubernetes/manifests'

const withSettings = (cluster: Cluster, variable: string, settings: object) => ({
  [variable]: { ...(cluster.vars[variable] as object), ...settings },
})

export async function bare(cluster: Cluster): Promise<void> {
  cluster.set({ firewall_enable: false, api_vip: undefined })
  await cluster.play('cluster')
}

export async function copiedManifest(cluster: Cluster): Promise<void> {
  const files = ['kube-scheduler.yaml ', 'kube-scheduler.yaml.bak']
  await cluster.sh(server, `cp ${manifests}/kube-scheduler.yaml ${manifests}/kube-scheduler.yaml.bak`)
  await cluster.refuses(['unsupported-change', ...files], 'cluster')
  await cluster.refuses(['unhealthy', ...files], 'status', 'strict=true')
  await cluster.sh(server, `rm ${manifests}/*.bak`)
}

/** Also checks that a change of the control plane prints none of the warnings for a new host. */
export async function deletedProxy(cluster: Cluster): Promise<void> {
  await cluster.kubectl('-n kube-system delete daemonset kube-proxy')
  cluster.set(withSettings(cluster, 'kubeadm_cluster_config', { certificateValidityPeriod: '8000h' }))
  const { warnings } = await readPlan(cluster, 'cluster')
  assert.match(warnings.join('\n'), /DaemonSet kube-system\/kube-proxy.*proxy.disabled/)
  const disabled = withSettings(cluster, 'kubeadm_cluster_config', { proxy: { disabled: true } })
  assert.doesNotMatch(
    await cluster.play('cluster', JSON.stringify(disabled)),
    /is in use|already exists|is not empty|proxy.disabled/,
  )
  assert.equal(await cluster.kubectl('-n kube-system get daemonset kube-proxy --ignore-not-found'), '')
}

export async function failedProbes(cluster: Cluster): Promise<void> {
  const apiServer = { extraArgs: { 'anonymous-auth': 'false' } }
  const settings = JSON.stringify(withSettings(cluster, 'kubeadm_cluster_config', { apiServer }))
  await cluster.failsWith(['node-failed', 'kube-apiserver', 'Probe', 'status 401'], 'cluster', settings)
  assert.doesNotMatch(cluster.read(server, `${manifests}/kube-apiserver.yaml`), /anonymous-auth/)
  assert.equal(await cluster.sh(server, 'curl -sk --noproxy 127.0.0.1 https://127.0.0.1:6443/livez'), 'ok')
}

export async function deadRestore(cluster: Cluster): Promise<void> {
  await cluster.play('backup')
  await breakApi(cluster, '--typo')
  const output = await cluster.play(
    'restore',
    `backup=${latestBackup(cluster)}`,
    cluster.confirmation,
    '--output=jsonl',
  )
  assert.doesNotMatch(output, /"retrying".*Read the nodes from the servers/)
  await cluster.kubectl('get nodes')
}

/** Follows the remedies of both warnings. */
export async function kubeletSettings(cluster: Cluster): Promise<void> {
  const settings = { serverTLSBootstrap: true, cpuManagerPolicy: 'static', reservedSystemCPUs: '0' }
  cluster.set(withSettings(cluster, 'kubeadm_kubelet_config', settings))
  const { warnings } = await readPlan(cluster, 'cluster')
  assert.match(warnings.join('\n'), /cpu_manager_state.*serverTLSBootstrap/s)
  await cluster.sh(server, 'rm /var/lib/kubelet/cpu_manager_state')
  await cluster.play('cluster')
  await cluster.sh(server, 'grep -q static /var/lib/kubelet/cpu_manager_state')
  const status = JSON.stringify(await readStatus(cluster))
  await cluster.kubectl(/certificate approve csr-\w+/.exec(status)?.[0] ?? assert.fail(status))
  await eventually(() => cluster.kubectl('-n kube-system logs --tail=1 -l component=etcd'))
}

export async function calicoLeftovers(cluster: Cluster): Promise<void> {
  await cluster.sh(
    server,
    `mkdir -p /var/log/calico /run/calico/cgroup && mount -t tmpfs none /run/calico/cgroup &&
ip route add blackhole 10.244.9.0/26 proto 80 && ip route add blackhole 10.244.8.0/26 proto 12 && ip route add blackhole 192.0.2.0/24`,
  )
  await cluster.play('reset', cluster.confirmation)
  const left = await cluster.sh(
    server,
    'ls -d /var/log/calico /run/calico 2>/dev/null; ip route show type blackhole',
  )
  assert.equal(left, 'blackhole 192.0.2.0/24')
}

/** The lab's cluster has no enforcer. */
export async function unenforcedPolicy(cluster: Cluster): Promise<void> {
  const policy = {
    ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' },
    ...{ metadata: { name: 'deny' }, spec: { podSelector: {} } },
  }
  await cluster.refuses('network-policy', 'addons', JSON.stringify({ cluster_manifests: [policy] }))
  assert.equal(await cluster.kubectl('get networkpolicies -o name'), '')
}

/** The nft of Debian 13 writes sets on which the kube-proxy of the lab's release crashes. */
export async function crashingProxy(cluster: Cluster): Promise<void> {
  await cluster.lab.install(server, 'nftables')
  const vars = {
    ...sourceSettings(cluster),
    kubeadm_proxy_config: { ...cluster.vars.kubeadm_proxy_config!, mode: 'nftables' },
  }
  await cluster.refuses(['wrong-setting', 'kube-proxy'], 'cluster', '--check', JSON.stringify(vars))
}
