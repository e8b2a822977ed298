import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { combine } from '../../../runner/expression/helpers/data.js'
import { kubeadmFolder, kubeadmReleases } from '../../lab/kubeadm/releases.js'
import { stateOf } from '../../lab/lab.js'
import { sleep } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { applyWithoutAgent } from '../shared/absent.js'
import { apply } from '../shared/apply.js'
import { requestCanary, secret } from '../shared/canaries.js'
import { readPlan } from '../shared/plan.js'
import { randomOperations } from '../shared/random/random.js'
import { readStatus } from '../shared/status.js'
import { create } from './daily.js'
import { checkHealth } from './health.js'

const apiManifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'

/** Changes the settings of all components in a running cluster. A manually edited manifest is overwritten only with `force`. */
export async function settings(cluster: Cluster): Promise<void> {
  const { vars, servers } = cluster
  const audit = { 'audit-policy-file': '/etc/kubernetes/pki/tsplay/audit.yaml', 'audit-log-path': '-' }
  cluster.set({
    kubeadm_files: {
      'audit.yaml': { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'None' }] },
    },
    kubeadm_cluster_config: combine(vars.kubeadm_cluster_config, {
      apiServer: { extraArgs: audit, certSANs: ['api.example.com'] },
    }),
    kubeadm_patches: [{ target: 'etcd', patch: { metadata: { labels: { patched: 'yes' } } } }],
    kubeadm_kubelet_config: combine(vars.kubeadm_kubelet_config, { maxPods: 77 }),
    kubeadm_proxy_config: combine(vars.kubeadm_proxy_config, { iptables: { syncPeriod: '41s' } }),
  })
  await cluster.sh(servers.at(-1)!, `echo '# edited' >>${apiManifest}`)
  await cluster.refuses(['edited-manifest', 'kube-apiserver.yaml'], 'cluster')
  await cluster.refuses(
    ['unsupported-change', '10.245.0.0/16'],
    'cluster',
    'kubeadm_pod_subnet=10.245.0.0/16',
  )
  await cluster.play('cluster', 'force=true')

  for (const args of await cluster.onAll('pgrep -a -x kube-apiserver', servers))
    assert.match(args, /audit-log-path/)
  for (const names of await cluster.onAll(
    'openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -ext subjectAltName',
    servers,
  ))
    assert.match(names, /api\.example\.com/)
  const pods = await cluster.kubectl("get nodes -o 'jsonpath={.items[*].status.capacity.pods}'")
  assert.deepEqual(new Set(pods.split(' ')), new Set(['77']))
  for (const host of servers)
    assert.match(cluster.read(host, '/etc/kubernetes/manifests/etcd.yaml'), /patched/)
  assert.match(await cluster.kubectl('get configmap -n kube-system kube-proxy -o yaml'), /syncPeriod: 41s/)
}

/** Checks that the Deployment answers every request during an upgrade that is killed once and then repeated. */
export async function upgrade(cluster: Cluster): Promise<void> {
  const release = await selectNextRelease(cluster)
  const [first] = cluster.servers as [string]
  const [agent] = cluster.agents as [string]
  await cluster.sh(
    agent,
    "systemd-run --collect --unit=steps sh -c 'tail -F /run/tsplay-kubeadm/log >/srv/steps'",
  )
  const responses: string[] = []
  let isDone = false
  const polling = (async () => {
    for (; !isDone; await sleep(500)) responses.push(await requestCanary(cluster, first))
  })()
  try {
    await cluster.kill('upgrade', first, apiManifest, new RegExp(release))
    await cluster.play('upgrade')
  } finally {
    isDone = true
    await polling
  }
  console.log(
    `the Deployment answered ${responses.filter((each) => each === secret).length} of ${responses.length} requests`,
  )
  assert.deepEqual(new Set(responses), new Set([secret]))
  const kubelets = await cluster.kubectl("get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'")
  assert.deepEqual(new Set(kubelets.split(' ')), new Set([release]))
  assert.doesNotMatch(await cluster.kubectl("get pods -n kube-system -o 'jsonpath={..image}'"), /:v1\.33/)
  for (const phase of ['preflight', 'control-plane', 'kubelet-config', 'addon'])
    assert.ok(cluster.read(agent, '/srv/steps').includes(`[upgrade/${phase}]`), phase)
  for (const host of cluster.hosts)
    assert.match(cluster.read(host, '/etc/containerd/config.toml'), /pause:3\.10\.1"/)
  const saved = await cluster.sh(
    first,
    'cd /var/lib/tsplay-kubeadm/before-upgrade && sha256sum -c SHA256SUMS && cat manifest.json',
  )
  assert.ok(saved.includes(`"version": "${kubeadmReleases[0]}"`), saved)
}

/** Changes the cgroup driver. status.yaml then verifies that the kubelet and the runtime agree. */
export async function driver(cluster: Cluster): Promise<void> {
  // The disruption budget requires a second schedulable node.
  cluster.set({ kubeadm_schedulable: true })
  await cluster.play('cluster')
  cluster.set({ cgroup_driver: 'cgroupfs' })
  await cluster.play('cluster')
  for (const host of (await readStatus(cluster)).hosts)
    assert.deepEqual(host.reachable && [host.cgroup_driver, host.runtime], ['cgroupfs', 'containerd'])
}

export async function certificates(cluster: Cluster): Promise<void> {
  const servedSerials = () =>
    cluster.onAll(
      'openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -serial',
      cluster.servers,
    )
  const before = await servedSerials()
  await cluster.refuses('certificates', 'certificates', 'min_days=400')
  assert.match(await cluster.play('certificates', 'all=true'), /apiserver\.crt/)
  await cluster.play('certificates', 'rotate=true')
  for (const serial of await servedSerials()) assert.ok(!before.includes(serial))
}

export async function reboot(cluster: Cluster): Promise<void> {
  const bootTimes = () => cluster.onAll('cut -d " " -f 22 /proc/1/stat')
  const before = await bootTimes()
  await cluster.play('reboot')
  for (const start of await bootTimes()) assert.ok(!before.includes(start))
}

export async function addons(cluster: Cluster): Promise<void> {
  const file = join(cluster.dir, 'kubeconfig')
  await cluster.play('kubeconfig', `kubeconfig=${file}`)
  assert.ok(readFileSync(file, 'utf8').includes(`https://${cluster.vars.api_vip}:8443`))
  cluster.set({
    cluster_manifests: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'addon' } }],
    cluster_node_labels: { pool: 'a' },
  })
  await cluster.play('addons')
  await cluster.kubectl('get configmap addon')
  assert.equal(
    (await cluster.kubectl('get nodes -l pool=a -o name')).split('\n').length,
    cluster.hosts.length,
  )
  cluster.set({ cluster_manifests: undefined })
  await cluster.play('addons')
  assert.doesNotMatch(await cluster.kubectl('get configmaps'), /addon/)
}

async function selectNextRelease(cluster: Cluster): Promise<string> {
  const [, release] = kubeadmReleases
  const isOffline = stateOf(cluster.lab.dir).kubeadm!.folder !== undefined
  cluster.set({
    kubeadm_version: release,
    ...(isOffline ? { airgap_dir: await kubeadmFolder(release, console.error) } : {}),
  })
  return release
}

/** Plans the upgrade before and after a request to an API that it removes. The cluster keeps its release. */
export async function removedApi(cluster: Cluster): Promise<void> {
  const api = 'admissionregistration.k8s.io/v1beta1'
  const apiServer = { extraArgs: { 'runtime-config': `${api}=true` } }
  cluster.set({ kubeadm_cluster_config: combine(cluster.vars.kubeadm_cluster_config, { apiServer }) })
  await cluster.play('cluster')
  const before = cluster.vars
  await selectNextRelease(cluster)
  const warnings = async () => (await readPlan(cluster, 'upgrade')).warnings.join('\n')
  assert.doesNotMatch(await warnings(), /validatingadmissionpolicies|metrics/)
  await cluster.kubectl(`get --raw=/apis/${api}/validatingadmissionpolicies`)
  assert.match(await warnings(), /validatingadmissionpolicies .* server-1 .*\d{4}-/)
  cluster.set(before)
}

export async function applyUpgrade(cluster: Cluster): Promise<void> {
  const release = await selectNextRelease(cluster)
  await apply(cluster)
  const running = await cluster.kubectl('get nodes -o jsonpath={.items[*].status.nodeInfo.kubeletVersion}')
  assert.deepEqual(new Set(running.split(' ')), new Set([release]))
}

export async function withoutAgent(cluster: Cluster): Promise<void> {
  await applyWithoutAgent(cluster, await selectNextRelease(cluster))
}

export async function random(cluster: Cluster): Promise<void> {
  // With one schedulable node, the budget would block each drain.
  const deleteBudget = () => cluster.kubectl('delete poddisruptionbudget canary --ignore-not-found')
  await deleteBudget()
  await randomOperations({
    cluster,
    selectNextRelease: () => selectNextRelease(cluster),
    checkHealth: () => checkHealth(cluster),
    async recreate() {
      for (const { name } of cluster.lab.hosts) await cluster.lab.fresh(name)
      await create(cluster)
      await deleteBudget()
    },
  })
}
