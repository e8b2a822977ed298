import assert from 'node:assert/strict'
import { basename } from 'node:path'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { eventually } from '../driver/eventually.js'
import { diagnosed, follow, healthy, serversOf } from './advice.js'
import { latestBackup } from './backups.js'

const overwrite = (files: string) =>
  `for file in ${files}; do [ ! -e $file ] || head -c 1M /dev/urandom >$file; done`

const damageKubeadm = `pkill -STOP -x etcd; ${overwrite('/var/lib/etcd/member/snap/db')}; pkill -9 -x 'etcd|kube-apiserver'`
const damageK3s = `systemctl stop k3s; cd /var/lib/rancher/k3s/server/db; rm -f state.db-*
${overwrite('state.db etcd/member/snap/db')}; systemctl start --no-block k3s`

const damage = (cluster: Cluster, host: string) =>
  cluster.sh(host, isKubeadm(cluster) ? damageKubeadm : damageK3s)

/** Needs three servers. */
export async function damagedMember(cluster: Cluster): Promise<void> {
  await damage(cluster, 'server-2')
  await follow(cluster, (await diagnosed(cluster, 'datastore')).steps)
  await healthy(cluster)
}

/** Damages the datastore of every server, and restores a backup. New pods must then read the Secret, which was deleted after the backup. */
export async function deadApi(cluster: Cluster): Promise<void> {
  await cluster.play('backup', ...(isKubeadm(cluster) ? [] : ['sqlite=stop']))
  await cluster.kubectl('delete secret canary')
  await Promise.all(serversOf(cluster).map((host) => damage(cluster, host)))
  await assert.rejects(cluster.kubectl('get nodes --request-timeout=5s'))
  const { steps } = await diagnosed(cluster, 'datastore')
  assert.equal(basename(steps[0]!.command!), basename(latestBackup(cluster)))
  await follow(cluster, steps.slice(0, 1))
  await eventually(() => cluster.kubectl('delete pods -l app=canary'))
}
