import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { contextOf, latestBackup } from '../shared/backups.js'
import { secret } from '../shared/canaries.js'
import type { ExampleCluster } from './example.js'
import { expectOwnTokens, returnWithoutCertificates } from './tokens.js'

/** k3s refuses a file that differs from the datastore only at its second start. Each server must then read what the others write. */
export async function restartTwice(cluster: Cluster): Promise<void> {
  for (const _round of [1, 2]) await cluster.onAll('timeout 240 systemctl restart k3s', cluster.servers)
  for (const server of cluster.servers) {
    const probe = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `from-${server}` },
      data: { at: btoa(`${Date.now()}`) },
    }
    await eventually(() => cluster.kubectl(`apply -f - <<'END'\n${JSON.stringify(probe)}\nEND`, server))
  }
  for (const server of cluster.servers)
    await eventually(() =>
      cluster.kubectl(
        `get secrets canary ${cluster.servers.map((each) => `from-${each}`).join(' ')}`,
        server,
      ),
    )
}

/** Restarts the servers twice, and lets each agent join with nothing but its token. */
export async function expectSurvival(cluster: Cluster): Promise<void> {
  await restartTwice(cluster)
  await expectOwnTokens(cluster)
  await Promise.all(cluster.agents.map((agent) => returnWithoutCertificates(cluster, agent)))
}

/** The backup of the last release has no encryption, so empty servers must not turn it on. */
export async function earlierOnEmptyServers(cluster: ExampleCluster): Promise<void> {
  const backup = latestBackup(cluster)
  await cluster.freshHosts(cluster.servers)
  await cluster.play('restore', `backup=${backup}`, `confirm=${contextOf(cluster)}`)
  await restartTwice(cluster)
  await cluster.play('backup')
  assert.ok(readFileSync(join(latestBackup(cluster), 'snapshot')).includes(secret))
}
