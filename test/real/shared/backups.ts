import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../driver/cluster.js'

export const contextOf = ({ vars }: Cluster): string => String(vars.cluster_context ?? 'k3s-ansible')

export function latestBackup(cluster: Cluster): string {
  const folder = join(cluster.dir, 'backups', contextOf(cluster))
  return join(folder, readdirSync(folder).sort().at(-1)!)
}
