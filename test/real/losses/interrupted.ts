import assert from 'node:assert/strict'
import { latestBackup } from '../shared/backups.js'
import type { LossyCluster } from './cluster.js'
import { diagnosis, follow, recover } from './remedies.js'

/** All servers of kubeadm are replaced, and the restore is killed while it creates its temporary cluster. */
export async function interruptedRestore(cluster: LossyCluster): Promise<void> {
  await cluster.tsplay(['backup'])
  const { servers } = cluster
  await cluster.cut(servers)
  await cluster.substitute(servers)
  const { steps, hosts } = await diagnosis(cluster, 'servers-lost')
  const state = '/etc/kubernetes/tsplay/state'
  await cluster.kill(
    'restore',
    cluster.servers[1]!,
    state,
    /^begun join$/m,
    `backup=${latestBackup(cluster)}`,
  )
  await diagnosis(cluster, 'restore')
  await cluster.failsWith('restore', 'cluster', '--limit=server')
  assert.deepEqual(await recover(cluster, await follow(cluster, steps, hosts)), ['restore', 'cluster'])
}
