import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from './cluster.js'

export function latestBackup(cluster: Cluster): string {
  const folder = join(cluster.dir, 'backups', String(cluster.vars.cluster_context))
  return join(folder, readdirSync(folder).sort().at(-1)!)
}
