import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { latestBackup } from '../defaults/backups.js'
import { eventually } from '../driver/eventually.js'
import type { ExampleCluster } from '../k3s/example.js'
import { apply } from '../shared/apply.js'
import { expectRecentBackup, readStatus } from '../shared/status.js'
import { configMapClient, whileWriting } from './writer.js'

const data = '/var/lib/rancher/k3s'
const server = `${data}/server`
const processOf = (cluster: ExampleCluster) => cluster.sh('server-1', 'systemctl show -P MainPID k3s')
const scheduled = async (cluster: ExampleCluster) =>
  (await cluster.sh('server-1', `ls ${server}/tsplay`)).match(/scheduled-.*/g) ?? []

async function expectWrites(
  cluster: ExampleCluster,
  writes: ReadonlyMap<string, number>,
  before: number,
): Promise<void> {
  const found = new Set((await cluster.kubectl('get configmaps -o name')).match(/write-\d+/g))
  const due = [...writes].filter(([, time]) => time < before).map(([name]) => name)
  console.log(`${writes.size} writes, ${due.length} of them before the backup`)
  assert.ok(due.length > 0)
  assert.deepEqual(
    due.filter((name) => !found.has(name)),
    [],
  )
  assert.ok(!found.has([...writes.keys()].at(-1)!), 'the last write is undone')
}

export async function largeDatabase(cluster: ExampleCluster): Promise<void> {
  const create = await configMapClient(cluster, 'kube-public')
  for (let count = 0; count < 300; count++)
    await create(`large-${count}`, randomBytes(760_000).toString('base64'))
  assert.ok(Number(await cluster.sh('server-1', `cat ${server}/db/state.db* | wc -c`)) > 300e6)
}

export async function onlineBackups(cluster: ExampleCluster): Promise<void> {
  const offer = (program: string) =>
    cluster.sh('server-1', `cd /usr/bin; chmod a-x sqlite3 python3; chmod a+x ${program}`)
  await offer('true')
  await cluster.refuses(['needs-downtime', 'sqlite3'], 'backup')
  const before = await processOf(cluster)
  let began = 0
  const writes = await whileWriting(cluster, async () => {
    for (const program of ['sqlite3', 'python3']) {
      await offer(program)
      for (let count = 0; count < 3; count++) {
        began = Date.now()
        await cluster.play('backup', 'keep=1')
      }
    }
  })
  await offer('sqlite3 python3')
  assert.equal(await processOf(cluster), before)
  await cluster.play('restore', ...latestBackup(cluster).options)
  await expectWrites(cluster, writes, began)
}

export async function scheduledSqlite(cluster: ExampleCluster): Promise<void> {
  const before = await processOf(cluster)
  const writes = await whileWriting(cluster, async () => {
    cluster.set({ cluster_backup_interval: '1m', cluster_backup_retention: 1 })
    await apply(cluster)
    await eventually(async () => assert.equal((await scheduled(cluster)).length, 1))
    cluster.set({ cluster_backup_interval: '7d' })
    await cluster.play('cluster')
    await eventually(() =>
      cluster.sh('server-1', '[ "$(systemctl show -P ActiveState tsplay-backup)" = inactive ]'),
    )
    await expectRecentBackup(cluster, 3600)
  })
  assert.equal(await processOf(cluster), before)
  const [name = ''] = await scheduled(cluster)
  assert.ok((await cluster.play('snapshots')).includes(name))
  await cluster.play('restore', 'snapshot=latest', `confirm=${cluster.vars.cluster_context}`)
  await expectWrites(cluster, writes, Number(name.split('-')[1]) * 1000)
}

/** Runs `work` while the database and its backups are on a disk with 150 MiB of free space. */
async function onSmallDisk(cluster: ExampleCluster, work: () => Promise<void>): Promise<void> {
  const whileStopped = async (script: string) => {
    await cluster.sh('server-1', `set -e; systemctl stop k3s; ${script}; systemctl start k3s`)
    await eventually(() => cluster.kubectl('get --raw /readyz'))
  }
  await whileStopped(`mkdir /mnt/k3s; mount --bind ${data} /mnt/k3s; mount --make-private /mnt/k3s
    mount -t tmpfs -o "size=$(($(du -sm ${server} | cut -f1) + 150))m" small ${data}
    cp -a /mnt/k3s/server ${data}
    for name in agent data; do mkdir ${data}/$name; mount --bind /mnt/k3s/$name ${data}/$name; done`)
  await work()
  await whileStopped(`rm -r /mnt/k3s/server; cp -a ${server} /mnt/k3s; umount -l ${data} /mnt/k3s`)
}

export const backupOnFullDisk = (cluster: ExampleCluster): Promise<void> =>
  onSmallDisk(cluster, async () => {
    const sh = (script: string) => cluster.sh('server-1', `cd ${server} && ${script}`)
    const state = async () => ({
      process: await processOf(cluster),
      scheduled: await sh('find tsplay -type f -exec cksum {} +'),
      latest: latestBackup(cluster).path,
    })
    const before = await state()
    assert.match(before.scheduled, /state\.db/)
    await whileWriting(cluster, async () => {
      await sh('! systemctl start tsplay-backup')
      const finding = (await readStatus(cluster)).findings.find(({ code }) => code === 'scheduled-backup')
      // An overdue backup has the same code.
      assert.match(String(finding?.text), /server-1: .*failed/)
      await cluster.refuses('disk', 'backup', 'keep=1')
    })
    // The disk may also fill up after the check. Writes can fail at that moment.
    assert.match(
      await sh('! sh /etc/rancher/k3s/tsplay-backup/copy-sqlite.sh "$PWD/db/state.db" tsplay/late 300'),
      /disk is full/,
    )
    await cluster.kubectl('create configmap after-full-disk')
    assert.equal(await sh('sqlite3 -readonly db/state.db "PRAGMA integrity_check"'), 'ok')
    assert.deepEqual(await state(), before)
  })

/** The server moves to etcd, so k3s takes over the schedule. */
export async function scheduledEtcd(cluster: ExampleCluster): Promise<void> {
  // One request for all of them would exceed the API server's time limit.
  await cluster.kubectl(
    "delete configmap -n kube-public --wait=false --ignore-not-found $(seq -f 'large-%g' 0 299) >/dev/null",
  )
  cluster.set({ cluster_backup_interval: '1m', server_config_yaml: { 'cluster-init': true } })
  await apply(cluster)
  assert.equal(await cluster.sh('server-1', 'find /etc -name "tsplay-backup*"'), '')
  await eventually(() => cluster.sh('server-1', `ls ${server}/db/snapshots/etcd-snapshot-*[0-9]`))
  assert.match(await cluster.play('snapshots'), /etcd-snapshot-server-1/)
  await expectRecentBackup(cluster, 180)
}
