import assert from 'node:assert/strict'
import { parse } from 'yaml'
import { createCanaries } from '../shared/canaries.js'
import { expectVoters, readStatus } from '../shared/status.js'
import type { ExampleCluster } from './example.js'
import { leftovers } from './leftovers.js'
import { checkRelease } from './release.js'

export async function create(cluster: ExampleCluster): Promise<void> {
  await cluster.play('cluster')
  await createCanaries(cluster)
  await cluster.changesNothing('cluster')
  const { datastore } = cluster.topology
  if (datastore === 'etcd') return expectVoters(await readStatus(cluster), 3)
  // Only the text names the other datastores.
  assert.match(await cluster.play('status'), datastore === 'sqlite' ? /in SQLite/ : /in an external database/)
}

/** Checks that cluster.yaml brings back a deleted Node, and that the cluster survives a reboot with drains. */
export async function deleted(cluster: ExampleCluster): Promise<void> {
  const { agent } = cluster.topology
  await cluster.kubectl(`delete node ${agent}`)
  await cluster.play('cluster')
  assert.match(await cluster.kubectl(`get node ${agent}`), / Ready /)
  await cluster.play('reboot', 'drain=true')
  assert.doesNotMatch(await cluster.kubectl('get nodes'), /NotReady|SchedulingDisabled/)
}

export async function verify(cluster: ExampleCluster): Promise<void> {
  assert.match(await cluster.play('verify'), /the network between all nodes works/)
}

/**
 * Checks that cluster.yaml starts stopped nodes, but rejects settings that cannot change on an existing cluster.
 * An upgrade must be refused while etcd is stopped, because no snapshot can be taken.
 */
export async function stopped(cluster: ExampleCluster): Promise<void> {
  await cluster.play('stop')
  const settings = parse(String(cluster.vars.server_config_yaml ?? '')) ?? {}
  const changed = { 'cluster-domain': 'other', 'secrets-encryption': false }
  await cluster.refuses(
    ['unsupported-change', 'cluster-domain', 'secrets-encryption'],
    'cluster',
    JSON.stringify({ server_config_yaml: { ...settings, ...changed } }),
  )
  if (cluster.topology.datastore === 'etcd')
    await cluster.refuses('no-snapshot', 'upgrade', `k3s_version=${cluster.releases[1]}`)
  await cluster.play('cluster')
}

/** Checks that no etcd member is rebooted while another one is down. */
export async function quorum(cluster: ExampleCluster): Promise<void> {
  await cluster.sh('server-3', 'systemctl stop k3s')
  await cluster.refuses(
    ['member-down', 'server-3'],
    'reboot',
    '--limit=server-1',
    'k3s_spare_timeout=1',
    'k3s_health_timeout=30',
  )
  await cluster.play('start')
}

/** Checks that a new agent joins with the servers' release, and that removing it leaves the host clean. */
export async function scale(cluster: ExampleCluster): Promise<void> {
  const { pool, agent, spare } = cluster.topology
  const release = (await cluster.sh('server-1', 'k3s --version')).split(' ')[2]!
  cluster.placeGroups({ [pool]: [agent, spare] })
  await cluster.play('scale')
  assert.match(await cluster.kubectl(`get node ${spare}`), / Ready /)
  await checkRelease(cluster, release)
  await cluster.play('scale', `pool=${pool}`, 'replicas=1')
  assert.ok(!(await cluster.kubectl('get nodes')).includes(spare))
  assert.equal(await cluster.sh(spare, leftovers), '')
  cluster.placeGroups({})
  // This forgets the spare, so that a later step can add its host again.
  await cluster.play('scale')
}

/** Checks that a reboot with `drain=true` replaces all pods of the Deployment. */
export async function drain(cluster: ExampleCluster): Promise<void> {
  const pods = async () => (await cluster.kubectl('get pods -l app=canary -o name')).split('\n')
  const before = await pods()
  await cluster.play('reboot', 'drain=true')
  assert.deepEqual(
    (await pods()).filter((pod) => before.includes(pod)),
    [],
  )
}

export async function upgrade(cluster: ExampleCluster): Promise<void> {
  cluster.selectRelease(cluster.releases[1])
  const output = await cluster.play('upgrade')
  if (cluster.topology.datastore === 'etcd')
    assert.equal(/Take a snapshot|Switch to the new release/.exec(output)?.[0], 'Take a snapshot')
  await checkRelease(cluster, cluster.releases[1])
}

/** Checks that the version rules also apply when a release channel changes. */
export async function channel(cluster: ExampleCluster): Promise<void> {
  const [old, next] = cluster.releases
  const { agent } = cluster.topology
  await cluster.refuses(['wrong-setting', 'unknown'], 'upgrade', 'k3s_channel=unknown')
  const minor = Number(old.split('.')[1])
  const tooNew = `v1.${minor + 2}.0+k3s1`
  cluster.selectRelease(tooNew)
  await cluster.refuses(['version-skew', 'server-1', old, tooNew, `v1.${minor + 1}`], 'cluster')
  cluster.selectRelease(next)
  await cluster.refuses(['version-skew', agent, next, 'server-1', old], 'upgrade', `--limit=${agent}`)
  await scale(cluster)
  await upgrade(cluster)
  cluster.selectRelease(old)
  await cluster.refuses(['version-skew', 'server-1', old, `k3s_version: ${next}`], 'upgrade')
  cluster.selectRelease(next)
}

export async function reset(cluster: ExampleCluster): Promise<void> {
  await cluster.play('reset', cluster.confirmation)
  assert.equal((await cluster.onAll(leftovers)).join(''), '')
}

/** Checks that an invalid kubelet argument affects only the first server, and that a corrected run succeeds. Needs clean hosts. */
export async function typo(cluster: ExampleCluster): Promise<void> {
  const output = await cluster.expectFailure(
    'cluster',
    'extra_server_args=--kubelet-arg=no-such=1',
    'k3s_ready_timeout=5',
  )
  assert.match(output, /does not support one of its arguments/)
  const units = await cluster.onAll('find /etc/systemd/system -name "k3s*.service"', cluster.hosts.slice(1))
  assert.equal(units.join(''), '')
  await cluster.play('cluster')
  await createCanaries(cluster)
}
