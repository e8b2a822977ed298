import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '../canaries.js'
import { serversOf } from './advice.js'
import { type AnyCluster, isKubeadm } from './cluster.js'

const overwrite = (files: string) =>
  `for file in ${files}; do [ ! -e $file ] || head -c 1M /dev/urandom >$file; done`

const damageKubeadm = `pkill -STOP -x etcd; ${overwrite('/var/lib/etcd/member/snap/db')}; pkill -9 -x 'etcd|kube-apiserver'`
const damageK3s = `systemctl stop k3s; cd /var/lib/rancher/k3s/server/db; rm -f state.db-*
${overwrite('state.db etcd/member/snap/db')}; systemctl start --no-block k3s`

/** Damages the datastore of every server, and restores a backup. New pods must then read the Secret, which was deleted after the backup. */
export async function deadApi(cluster: AnyCluster): Promise<void> {
  const backups = join(cluster.dir, 'dead-api')
  await cluster.play('backup', `backup_dir=${backups}`, ...(isKubeadm(cluster) ? [] : ['sqlite=stop']))
  const folder = join(backups, readdirSync(backups)[0]!)
  await cluster.kubectl('delete secret canary')
  await Promise.all(
    serversOf(cluster).map((host) => cluster.sh(host, isKubeadm(cluster) ? damageKubeadm : damageK3s)),
  )
  await assert.rejects(cluster.kubectl('get nodes --request-timeout=5s'))
  await cluster.expectFailure('status', 'strict=true')
  await cluster.play('restore', `backup=${join(folder, readdirSync(folder).sort().at(-1)!)}`)
  await eventually(() => cluster.kubectl('delete pods -l app=canary'))
}
