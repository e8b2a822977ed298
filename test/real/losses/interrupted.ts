import { latestBackup } from '../shared/backups.js'
import type { LossyCluster } from './cluster.js'
import { diagnosis, recover } from './remedies.js'

/** All servers of kubeadm are replaced, and the restore is killed while it creates its temporary cluster. */
export async function interruptedRestore(cluster: LossyCluster): Promise<void> {
  await cluster.tsplay(['backup'])
  const { servers } = cluster
  await cluster.cut(servers)
  await cluster.substitute(servers)
  await diagnosis(cluster, 'servers-lost')
  const state = '/etc/kubernetes/tsplay/state'
  await cluster.kill(
    'restore',
    cluster.servers[1]!,
    state,
    /^begun join$/m,
    `backup=${latestBackup(cluster)}`,
  )
}

/** Only the same restore may go on with the temporary cluster. */
export async function resumedRestore(cluster: LossyCluster): Promise<void> {
  await diagnosis(cluster, 'restore')
  await cluster.failsWith('restore', 'cluster', '--limit=server')
  await cluster.tsplay(['restore', latestBackup(cluster)])
  await recover(cluster, ['restore'])
}
