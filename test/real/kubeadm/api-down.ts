import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { combine } from '../../../runner/expression/helpers/data.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { readPlan, stepsIn } from '../shared/plan.js'
import { readStatus } from '../shared/status.js'

/** Leaves the only API server as a run with a misspelt flag does. */
export async function breakApi(cluster: Cluster, flag: string): Promise<void> {
  const [server] = cluster.servers as [string]
  await cluster.sh(
    server,
    String.raw`cd /etc/kubernetes && rm -rf tsplay/manifests && sed -i '/^control_plane /d' tsplay/state &&
sed 's/^\( *\)- kube-apiserver$/&\n\1- ${flag}/' manifests/kube-apiserver.yaml >broken.yaml &&
grep -qe ${flag} broken.yaml && mv broken.yaml manifests/kube-apiserver.yaml`,
  )
  // Kill it, because an API server waits up to a minute for its watches to end.
  const isDown = `pkill -9 -x kube-apiserver
grep -rqse ${flag} /var/log/pods/kube-system_kube-apiserver-* && ! ${cluster.kubectlCommand} get --raw /readyz --request-timeout=2s`
  await eventually(() => cluster.sh(server, isDown))
}

/** Repairs and restores a cluster with one server while its API is down. */
export async function apiDown(cluster: Cluster): Promise<void> {
  const shortWait = 'cluster_api_timeout=6'
  const backups = join(cluster.dir, 'api-down')
  await cluster.play('backup', `backup_dir=${backups}`)
  const manifest = readdirSync(backups, { recursive: true, encoding: 'utf8' }).find((path) =>
    path.endsWith('/manifest.json'),
  )
  await breakApi(cluster, '--first-typo')
  await cluster.play('cluster', shortWait)
  await cluster.kubectl('delete secret canary')
  await breakApi(cluster, '--second-typo')
  await cluster.play(
    'restore',
    `backup=${dirname(join(backups, manifest!))}`,
    cluster.confirmation,
    shortWait,
  )
  await cluster.kubectl('get secret canary')
}

/** Reads the certificates of a cluster with one server, and resets it, while its API is down. */
export async function resetWithoutApi(cluster: Cluster): Promise<void> {
  await breakApi(cluster, '--last-typo')
  const { diagnoses } = await readStatus(cluster)
  const crash = diagnoses.find(
    ({ cause, summary }) => cause === 'crash' && summary.includes('kube-apiserver'),
  )
  assert.ok(crash, JSON.stringify(diagnoses))
  assert.deepEqual(crash.hosts, ['server-1'])
  assert.match(crash.evidence.join(), /unknown flag: --last-typo/)
  assert.match(await cluster.play('certificates'), /server-1 +\/etc\/kubernetes/)
  await cluster.play('reset', cluster.confirmation)
  await cluster.onAll('test ! -e /etc/kubernetes/kubelet.conf')
}

/** Plans a change while the API server restarts after the survey, as it may after an interrupted upgrade. */
export async function restartingApi(cluster: Cluster): Promise<void> {
  const [server] = cluster.servers as [string]
  const kubectl = '/usr/local/bin/kubectl'
  await cluster.sh(
    server,
    `mv ${kubectl} ${kubectl}.real && install /dev/stdin ${kubectl} <<'END'
#!/bin/sh
case $* in *daemonset/kube-proxy*) ! mkdir /run/api-killed 2>/dev/null || pkill -9 -x kube-apiserver ;; esac
exec ${kubectl}.real "$@"
END`,
  )
  const proxy = combine(cluster.vars.kubeadm_proxy_config, { iptables: { syncPeriod: '41s' } })
  const plan = await readPlan(cluster, 'cluster', JSON.stringify({ kubeadm_proxy_config: proxy }))
  await cluster.sh(server, `mv ${kubectl}.real ${kubectl} && rmdir /run/api-killed`)
  assert.deepEqual(stepsIn(plan, 'configure'), [`configure ${server}`])
}
