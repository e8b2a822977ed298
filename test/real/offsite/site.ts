import type { LossyCluster } from '../losses/cluster.js'
import type { Store } from './store.js'

/** A cluster that keeps its backups in S3. */
export interface Site {
  readonly cluster: LossyCluster
  readonly store: Store
}

/** Follows the manual in a new clone of the inventory, and checks the Secret and the volume. */
export async function expectRecovery({ cluster }: Site, source: readonly string[]): Promise<void> {
  const clone = cluster.clone()
  await cluster.tsplay(['restore', ...source, '--check'], { cwd: clone })
  await cluster.tsplay(['restore', ...source], { cwd: clone })
  await cluster.tsplay(['apply', '--prune', '--yes'], { cwd: clone })
  await cluster.expectData()
}
