import assert from 'node:assert/strict'
import { basename } from 'node:path'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { latestBackup } from '../shared/backups.js'
import { expectRecentBackup } from '../shared/status.js'

const directory = '/var/backups/kubeadm'

/** Checks that the timer saves backups, deletes only the cluster's old ones, and that the newest restores a deleted Secret. */
export async function schedule(cluster: Cluster): Promise<void> {
  const [server] = cluster.servers as [string]
  const foreign = '2000-01-01T000000Z'
  const list = async () => (await cluster.sh(server, `ls ${directory}`)).split('\n')
  await cluster.sh(
    server,
    `mkdir -p ${directory}/${foreign} && echo {} >${directory}/${foreign}/manifest.json`,
  )
  await cluster.refuses('missing-backup', 'restore', 'snapshot=latest')

  cluster.set({ kubeadm_backup_schedule: '*:*:0/6', kubeadm_backup_retention: 2 })
  await cluster.play('cluster')
  await cluster.changesNothing('cluster')
  const seen = new Set<string>()
  await eventually(async () => {
    for (const name of await list()) seen.add(name)
    assert.ok(seen.size > 3, await cluster.sh(server, 'journalctl -u tsplay-backup -n 20'))
  }, 60_000)

  cluster.set({ kubeadm_backup_schedule: undefined, cluster_backup_interval: '1m' })
  await cluster.play('cluster')
  const last = (await list()).at(-1)!
  await eventually(async () => assert.notEqual((await list()).at(-1), last))
  await expectRecentBackup(cluster, 120)

  cluster.set({ cluster_backup_interval: undefined })
  await cluster.play('cluster')
  assert.equal(await cluster.sh(server, 'systemctl list-timers --all --no-legend "tsplay*"'), '')
  const kept = await list()
  assert.deepEqual([kept.length, kept[0]], [3, foreign])
  assert.ok((await cluster.play('snapshots')).includes(kept[2]!))

  await cluster.kubectl('delete secret canary')
  await cluster.refuses(['missing-backup', `${kept[2]}, ${kept[1]}`], 'restore', 'snapshot=yesterday')
  await cluster.play('restore', 'snapshot=latest', `confirm=${cluster.vars.cluster_context}`)
  assert.equal(basename(latestBackup(cluster)), `scheduled-${kept[2]}`)
  await cluster.kubectl('get secret canary')
}
