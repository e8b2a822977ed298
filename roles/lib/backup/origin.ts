import { optionText, readFileSync } from 'tsplay/kit'
import { type Identity, isSameCluster, readIdentity } from '../cluster/identity.js'
import { filesInTar } from './tar.js'

/** The field `origin` of a manifest: the cluster that the backup was taken of. Backups of 0.4.0 and earlier lack it. */
export interface Origin {
  readonly identity: Identity | null
  /** The digest of the inventory. */
  readonly inventory: string
  /** The addresses of the servers. */
  readonly addresses: readonly string[]
}

/** Reads the cluster of a backup from its manifest, or from the CA among its files. Returns null if neither has it. */
export function identityOfBackup(directory: string): Identity | null {
  try {
    const { origin, distribution } = JSON.parse(readFileSync(`${directory}/manifest.json`, 'utf8'))
    if (typeof origin?.identity?.ca === 'string' && Array.isArray(origin.identity.related))
      return origin.identity
    const [archive, ca] =
      distribution === 'kubeadm' ? ['kubernetes.tar', './pki/ca.crt'] : ['tls.tar', 'tls/server-ca.crt']
    return readIdentity(filesInTar(readFileSync(`${directory}/${archive}`)).get(ca), undefined)
  } catch {
    return null
  }
}

export const isSame = (a: Identity | null, b: Identity | null): boolean =>
  a !== null && b !== null && isSameCluster(a, b)

/**
 * Returns why a backup must not be restored into a cluster unasked, or null. A cluster that was built again has a new CA,
 * but the same inventory or a server with the same address.
 */
export function originProblem(backup: Origin | null, cluster: Origin): string | null {
  if (backup === null || isSame(backup.identity, cluster.identity)) return null
  const isRebuilt =
    backup.inventory === cluster.inventory ||
    backup.addresses.some((each) => cluster.addresses.includes(each))
  return isRebuilt
    ? null
    : `the backup is of another cluster: it has another CA, another inventory, and the servers ${backup.addresses.join(', ')}. ` +
        `To restore it into this one, add ${optionText('other_cluster')}`
}
