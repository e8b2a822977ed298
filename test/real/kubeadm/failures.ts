import assert from 'node:assert/strict'
import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { hasCgroupV1 } from '../../lab/inventory.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { parseK3s } from '../../lab/k3s-releases.js'
import { waitFor } from '../../lab/run.js'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { latestBackup } from '../shared/backups.js'
import { busybox, createCanaries, secret } from '../shared/canaries.js'
import { readStatus } from '../shared/status.js'
import { backUpOnSmallDisk, backupsOn, moveToOwnDisk } from './schedule.js'

/** Creates a cluster, killing the run once during init and once while the second server joins. */
export async function killed(cluster: Cluster): Promise<void> {
  const [first, second] = cluster.servers as [string, string]
  await cluster.kill('cluster', first, '/var/lib/etcd/member/snap/db', /./)
  await cluster.kill('cluster', second, '/var/lib/etcd/member/snap/db', /./)
  await cluster.play('cluster')
  await createCanaries(cluster)
}

/** Powers off the server that has the virtual address. The API must recover, and a new agent must be able to join. */
export async function failover(cluster: Cluster): Promise<void> {
  const { servers, agents, lab } = cluster
  const addresses = await cluster.onAll('ip -o address', servers)
  const holders = servers.filter((_, at) => addresses[at]!.includes(` ${cluster.vars.api_vip}/`))
  assert.equal(holders.length, 1)
  const [holder, other] = [holders[0]!, servers.find((host) => host !== holders[0])!]
  const powerCut = lab.cut(holder)
  const start = Date.now()
  await powerCut
  const request = `${cluster.kubectlCommand} get --raw /api/v1/namespaces/default --request-timeout=1s`
  assert.ok(await waitFor(async () => (await k3sHosts(lab).sh(other, request)).code === 0, 120_000))
  console.log(`the API answered ${((Date.now() - start) / 1000).toFixed(1)} s after ${holder} was cut off`)

  cluster.setGroups(servers, [...agents, 'agent-2'])
  await cluster.play('scale', `--limit=!${holder}`)
  assert.match(await cluster.kubectl('get node agent-2', other), / Ready /)
  if (cluster.vars.distribution === 'kubeadm')
    await cluster.failsWith(['member-down', holder], 'reboot', `--limit=${other}`, 'kubeadm_timeout=10')
  await lab.boot(holder)
  await eventually(() =>
    cluster.kubectl('get nodes --server=https://127.0.0.1:6443 --tls-server-name=kubernetes', holder),
  )
  await cluster.play('cluster')
}

/** Reinstalls the first server. It must replace its etcd member instead of creating a second cluster. */
export async function replace(cluster: Cluster): Promise<void> {
  const [first] = cluster.servers as [string]
  const readCa = () => cluster.sh(first, 'cat /etc/kubernetes/pki/ca.crt')
  const ca = await readCa()
  await cluster.lab.fresh(first)
  await cluster.refuses(['limit', 'api_vip'], 'cluster', `--limit=${first}`)
  await cluster.play('cluster')
  assert.equal(await readCa(), ca)
}

/** Removes an agent whose kubelet hangs. Its node is still Ready when the drain starts, and its evicted pod never ends. */
export async function hungKubelet(cluster: Cluster): Promise<void> {
  const agent = cluster.agents.at(-1)!
  const overrides = `--overrides='{"spec":{"nodeName":"${agent}"}}'`
  await cluster.kubectl(`run resident --image=${await busybox(cluster)} ${overrides} -- sleep 86399`)
  await cluster.kubectl('wait --for=condition=Ready pod/resident --timeout=120s')
  await cluster.sh(agent, 'pkill -STOP -x kubelet')
  assert.match(await cluster.play('remove-node', `node=${agent}`), /could not drain node/)
  cluster.setAgents(cluster.agents.slice(0, -1))
}

/** Removes servers one by one, starting with the first, until only one remains. */
export async function shrink(cluster: Cluster): Promise<void> {
  const leaving = cluster.servers.slice(0, -1)
  for (const host of leaving) await backUpOnSmallDisk(cluster, host)
  for (const host of leaving.slice(0, -1)) await moveToOwnDisk(cluster, host)
  for (const host of leaving) {
    await cluster.play('remove-node', `node=${host}`)
    // Only the backup on another mount stays on a removed server.
    assert.equal((await backupsOn(cluster, host)).length, host === leaving.at(-1) ? 1 : 0)
    cluster.setGroups(cluster.servers.slice(1), cluster.agents)
    const address = cluster.addressOf(host)
    for (const server of cluster.servers)
      assert.ok(!cluster.read(server, '/etc/haproxy/tsplay-api.cfg').includes(`${address}:`))
  }
}

export async function backup(cluster: Cluster): Promise<void> {
  await cluster.play('backup')
  // The copy stands for another cluster's backup in the same directory.
  const foreign = join(latestBackup(cluster), '../2000-01-01T000000Z')
  cpSync(latestBackup(cluster), foreign, { recursive: true })
  writeFileSync(
    join(foreign, 'manifest.json'),
    JSON.stringify({ origin: { identity: { ca: 'other', related: [] } } }),
  )
  await cluster.play('backup', 'keep=1')
  assert.deepEqual(
    readdirSync(dirname(foreign)).sort(),
    [foreign, latestBackup(cluster)].map((path) => basename(path)),
  )
  const damaged = join(cluster.dir, 'damaged')
  cpSync(latestBackup(cluster), damaged, { recursive: true })
  appendFileSync(join(damaged, 'snapshot'), 'x')
  await cluster.refuses(['unusable-backup', 'snapshot'], 'restore', `backup=${damaged}`)
  await cluster.refuses('not-confirmed', 'restore', `backup=${latestBackup(cluster)}`)
}

export async function restore(cluster: Cluster): Promise<void> {
  const revision = async () =>
    Number(JSON.parse(await cluster.kubectl('get --raw /api/v1/namespaces')).metadata.resourceVersion)
  await cluster.kubectl('delete secret canary --ignore-not-found')
  const before = await revision()
  await cluster.play('restore', `backup=${latestBackup(cluster)}`, `confirm=${cluster.vars.cluster_context}`)
  await cluster.kubectl('get secret canary')
  assert.ok((await revision()) > before)
}

/** Restores the backup on fresh hosts, which have different CAs and a different encryption key for Secrets. */
export async function move(cluster: Cluster): Promise<void> {
  for (const host of cluster.hosts) await cluster.lab.fresh(host)
  await cluster.play('cluster')
  await restore(cluster)
}

export async function earlierOnEmptyServers(cluster: Cluster): Promise<void> {
  const backup = latestBackup(cluster)
  await Promise.all(cluster.servers.map((host) => cluster.lab.fresh(host)))
  await cluster.play('restore', `backup=${backup}`, cluster.confirmation)
}

/** The backup of the last release has no encryption, so empty servers must not have turned it on. */
export async function plainAfterRestarts(cluster: Cluster): Promise<void> {
  for (const _round of [1, 2]) {
    await cluster.onAll('pkill -9 -x kube-apiserver', cluster.servers)
    for (const server of cluster.servers)
      await eventually(() =>
        cluster.kubectl(
          'get secret canary --server=https://127.0.0.1:6443 --tls-server-name=kubernetes',
          server,
        ),
      )
  }
  await cluster.play('backup')
  assert.ok(readFileSync(join(latestBackup(cluster), 'snapshot')).includes(secret))
}

/** A cluster without encryption keeps that state. So does its backup, also in a new cluster that encrypts. */
export async function plainBackup(cluster: Cluster): Promise<void> {
  const freshHosts = () => Promise.all(cluster.hosts.map((host) => cluster.lab.fresh(host)))
  const isReadable = async () => {
    await cluster.play('backup')
    return readFileSync(join(latestBackup(cluster), 'snapshot')).includes(secret)
  }
  await freshHosts()
  await cluster.play('cluster', '{"kubeadm_encrypt_secrets":false}')
  await createCanaries(cluster)
  await cluster.changesNothing('cluster')
  assert.match(String((await readStatus(cluster)).warnings), /not encrypted/)
  assert.ok(await isReadable())
  const plain = latestBackup(cluster)

  await freshHosts()
  await cluster.play('cluster')
  await createCanaries(cluster)
  assert.ok(!(await isReadable()))
  await cluster.play(
    'restore',
    `backup=${plain}`,
    `confirm=${cluster.vars.cluster_context}`,
    'other_cluster=true',
  )
  await cluster.play('cluster')
  assert.ok(await isReadable())
}

/** Installs the real k3s from TSPLAY_LAB_K3S on hosts that previously ran kubeadm. */
export async function k3s(cluster: Cluster): Promise<void> {
  const { folder, versions } = parseK3s(process.env.TSPLAY_LAB_K3S ?? 'no folder in TSPLAY_LAB_K3S')
  const servers = ['server-1', 'server-2', 'server-3']
  const flag = hasCgroupV1() ? '--kubelet-arg=fail-cgroupv1=false' : ''
  cluster.configure(servers, ['agent-1'])
  cluster.set({
    distribution: 'k3s',
    k3s_version: versions[0],
    airgap_dir: folder,
    k3s_disable: ['traefik', 'servicelb', 'metrics-server', 'local-storage'],
    extra_server_args: flag,
    extra_agent_args: flag,
  })
  await cluster.play('cluster')
  await cluster.changesNothing('cluster')
}
