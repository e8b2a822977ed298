import assert from 'node:assert/strict'
import { basename } from 'node:path'
import type { Cluster } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { latestBackup } from '../shared/backups.js'
import { expectRecentBackup, readStatus } from '../shared/status.js'

const directory = '/var/backups/kubeadm'

export const backupsOn = async (cluster: Cluster, host: string): Promise<string[]> =>
  (await cluster.sh(host, `ls ${directory}`)).match(/^\d{4}-.*/gm) ?? []

/** Runs the timer's service, on a disk of its own: that of the lab may be too full. */
export const backUpOnSmallDisk = (cluster: Cluster, host: string): Promise<string> =>
  cluster.sh(
    host,
    `mkdir -p ${directory} && mount -t tmpfs -o size=200M backups ${directory} && systemctl start tsplay-backup`,
  )

/** Ends `backUpOnSmallDisk`. Only the backups on a server's own disk go with it. */
export const moveToOwnDisk = (cluster: Cluster, host: string): Promise<string> =>
  cluster.sh(
    host,
    `cp -a ${directory} /var/tmp/moved && umount ${directory} && mv -T /var/tmp/moved ${directory}`,
  )

/** The default timer saves a backup, but none that leaves under 20 % free. The status names that, and an ignored NetworkPolicy. */
export async function safeDefaults(cluster: Cluster): Promise<void> {
  const [server] = cluster.servers as [string]
  assert.match(await cluster.sh(server, 'systemctl list-timers --no-legend "tsplay*"'), /(00|12):00:00/)
  await backUpOnSmallDisk(cluster, server)
  const saved = await backupsOn(cluster, server)
  await cluster.sh(server, `cd ${directory}/${saved[0]} && sha256sum -c SHA256SUMS`)
  await cluster.sh(server, `fallocate -l 160M ${directory}/other && ! systemctl start tsplay-backup`)
  assert.deepEqual([saved.length, await backupsOn(cluster, server)], [1, saved])

  const policy = {
    ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' },
    ...{ metadata: { name: 'deny' }, spec: { podSelector: {} } },
  }
  await cluster.kubectl(`create -f - <<'END'\n${JSON.stringify(policy)}\nEND`)
  const { findings } = await readStatus(cluster)
  const textOf = (code: string) => JSON.stringify(findings.filter((each) => each.code === code))
  assert.match(textOf('scheduled-backup'), /too full/)
  assert.match(textOf('network-policy'), /default\/deny/)
  await cluster.kubectl('delete networkpolicy deny')
  await cluster.sh(server, `rm ${directory}/other && systemctl reset-failed tsplay-backup`)
  await moveToOwnDisk(cluster, server)
}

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

  cluster.set({ cluster_backup_interval: 'off' })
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
