import { createHash } from 'node:crypto'
import { basename, dirname, parse } from 'node:path'

const consonants = 'bcdfghjkmnpqrstv'

/**
 * Returns a name for a cluster, such as prod-kqdt: that of its inventory, or of the directory of an inventory.yaml, and four letters
 * that depend on the whole path and the servers.
 */
export function clusterName(path: string, servers: readonly string[]): string {
  const { name } = parse(path)
  const word = (/^(inventory|hosts)$/.test(name) ? basename(dirname(path)) : name)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 30)
    .replace(/^-|-$/g, '')
  const digest = createHash('sha256')
    .update([path, ...servers].join('\n'))
    .digest()
  return `${word || 'cluster'}-${[...digest.subarray(0, 4)].map((byte) => consonants[byte % 16]).join('')}`
}
