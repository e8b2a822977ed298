import type { PersistentVolume } from '../../kubernetes/api/kinds.js'
import type { Volume } from '../../volumes/volumes.js'
import { backupNames, shortPath } from '../list.js'
import { savedVolumes } from './catalog.js'

/**
 * Adds to each volume the newest backup with its data. The UID of the PVC shows that it is this volume, of this cluster.
 * @param directory that of the backups of the cluster
 */
export function withBackups(
  volumes: readonly Volume[],
  manifests: readonly PersistentVolume[],
  directory: string,
): Volume[] {
  const keyOf = ({ metadata, spec }: PersistentVolume): string => `${metadata.name} ${spec.claimRef?.uid}`
  const keys = new Map(manifests.map((manifest) => [manifest.metadata.name, keyOf(manifest)]))
  const wanted = new Set(
    volumes.flatMap(({ name, provisioned, released }) => (provisioned && !released ? keys.get(name)! : [])),
  )
  const found = new Map<string, NonNullable<Volume['backup']>>()
  for (const name of wanted.size > 0 ? backupNames(directory) : [])
    for (const { pv, copy } of savedVolumes(`${directory}/${name}`) ?? []) {
      const key = keyOf(pv)
      if (copy && !copy.isEmpty && wanted.has(key) && copy.time > (found.get(key)?.time ?? ''))
        found.set(key, { path: shortPath(`${directory}/${name}`), time: copy.time })
    }
  return volumes.map((volume) => {
    const backup = found.get(keys.get(volume.name) ?? '')
    return backup ? { ...volume, backup } : volume
  })
}
