import assert from 'node:assert/strict'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { chain, makeAuthorities } from '../shared/authorities.js'
import { contextOf, latestBackup } from '../shared/backups.js'
import type { ExampleCluster } from './example.js'
import { checkRelease } from './release.js'
import { databaseHost } from './topologies.js'

const server = '/var/lib/rancher/k3s/server'

const password = (cluster: ExampleCluster): Promise<string> =>
  cluster.sh('server-1', `cut -d : -f 4 ${server}/token`)

/** Updates the token in the inventory, as the playbooks advise after a token change. */
async function updateToken(cluster: ExampleCluster): Promise<void> {
  if (cluster.vars.token) cluster.set({ token: await password(cluster) })
}

/** Restores data saved under the initial release. Asserts that later changes are reverted and cluster.yaml changes nothing. */
async function restoreAndVerify(cluster: ExampleCluster, source: string): Promise<void> {
  // The API may be down after a failed restore. Tolerate that, so that the step can be rerun.
  await cluster.kubectl(
    'create namespace later --request-timeout=20s || [ -e /etc/rancher/k3s/.tsplay-restore ]',
  )
  await cluster.play('restore', source, `confirm=${contextOf(cluster)}`)
  assert.doesNotMatch(await cluster.kubectl('get namespaces'), /later/)
  await checkRelease(cluster, cluster.releases[0])
  cluster.selectRelease(cluster.releases[0])
  await updateToken(cluster)
  await cluster.changesNothing('cluster')
}

export async function backup(cluster: ExampleCluster): Promise<void> {
  if (cluster.topology.datastore !== 'external') return void (await cluster.play('backup', 'sqlite=stop'))
  await cluster.refuses(['unsupported', 'server/token'], 'backup')
  await cluster.refuses(['wrong-option', 'server/cred', 'server/tls'], 'restore', 'snapshot=latest')
  await cluster.sh(databaseHost, 'runuser -u postgres -- pg_dump --clean k3s >/root/k3s.sql')
  writeFileSync(join(cluster.dir, 'token'), await password(cluster))
}

/** Restores an external database by following the instructions that restore.yaml prints. */
async function restoreDatabase(cluster: ExampleCluster): Promise<void> {
  await cluster.play('stop')
  await cluster.sh(databaseHost, 'runuser -u postgres -- psql -q -v ON_ERROR_STOP=1 k3s </root/k3s.sql')
  // Move both directories, because k3s regenerates the kubeconfigs in cred only when it issues new certificates.
  await cluster.onAll(`cd ${server} && mv cred tls "$(mktemp -d)"`, cluster.topology.servers)
  cluster.set({ token: readFileSync(join(cluster.dir, 'token'), 'utf8') })
  await cluster.play('cluster')
}

/** Rotates the token, and checks that every server rejects the old token and accepts the new one. */
export async function token(cluster: ExampleCluster): Promise<void> {
  const old = await password(cluster)
  const output = await cluster.play('token')
  const next = await password(cluster)
  assert.ok(!output.includes(old) && !output.includes(next), 'a token is in the output')
  await Promise.all(cluster.topology.servers.map((host) => cluster.lab.install(host, 'curl')))
  const curlWithToken = (token: string) =>
    `curl -s --cacert ${server}/tls/server-ca.crt -o /dev/null -w '%{http_code} ' -u node:${token} https://127.0.0.1:6443/v1-k3s/config`
  for (const codes of await cluster.onAll(
    `${curlWithToken(old)}; ${curlWithToken(next)}`,
    cluster.topology.servers,
  ))
    assert.equal(codes, '401 200')
  await updateToken(cluster)
}

/** Checks that a truncated snapshot and a wrong token are detected before any node is stopped. */
export async function refusals(cluster: ExampleCluster): Promise<void> {
  const confirm = `confirm=${contextOf(cluster)}`
  await cluster.sh(
    'server-1',
    `k3s etcd-snapshot save --name cut && cd ${server}/db/snapshots && mv cut-* cut && truncate -s -4096 cut`,
  )
  await cluster.refuses(['unusable-backup', 'cut', 'checksum'], 'restore', 'snapshot=cut', confirm)
  const file = join(cluster.dir, 'wrong-token')
  writeFileSync(file, 'a-wrong-token\n')
  await cluster.refuses(
    ['unusable-backup', basename(latestBackup(cluster)), 'token'],
    'restore',
    `backup=${latestBackup(cluster)}`,
    `snapshot_token_file=${file}`,
    confirm,
  )
}

export const restore = (cluster: ExampleCluster): Promise<void> =>
  cluster.topology.datastore === 'external'
    ? restoreDatabase(cluster)
    : restoreAndVerify(cluster, `backup=${latestBackup(cluster)}`)

/** Restores the pre-upgrade snapshot stored on the first server. */
export async function rollback(cluster: ExampleCluster): Promise<void> {
  const listed = await cluster.play('snapshots')
  const name = /server-1 .* ((?:before|db)-v\S+)/.exec(listed)?.[1]
  assert.ok(name, listed)
  await restoreAndVerify(cluster, `snapshot=${name}`)
}

/** Restores the backup on new machines. */
export async function move(cluster: ExampleCluster): Promise<void> {
  await cluster.freshHosts()
  await cluster.play('cluster')
  await restore(cluster)
}

/** Recovers the cluster from one server's data after etcd has lost quorum. */
export async function survivor(cluster: ExampleCluster): Promise<void> {
  await cluster.onAll('systemctl stop k3s', ['server-1', 'server-3'])
  await cluster.play('restore', 'from=server-2', `confirm=${contextOf(cluster)}`)
}

/** Replaces the API server CA with one from the same root, then restores the old CA. Run after `authorities` and `backup`. */
export async function newAuthority(cluster: ExampleCluster): Promise<void> {
  const next = await makeAuthorities(cluster, 'next')
  for (const name of ['client-ca', 'request-header-ca', 'etcd/server-ca', 'etcd/peer-ca'])
    for (const file of [`${name}.crt`, `${name}.key`])
      copyFileSync(join(cluster.dir, 'pki', file), join(next, file))
  await cluster.play('certificates', `ca_dir=${next}`)
  // `chain` would not detect the change: k3s keeps its serving certificate, which still chains to the root.
  for (const found of await cluster.onAll(`cat ${server}/tls/server-ca.crt`, cluster.topology.servers))
    assert.equal(found, readFileSync(join(next, 'server-ca.crt'), 'utf8').trim())
  await restore(cluster)
  await chain(cluster)
}
