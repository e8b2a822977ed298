import { basename } from 'node:path'
import { describeVolume } from '../volumes/loss.js'
import type { Volume } from '../volumes/volumes.js'

/** A host to reset. */
export interface WipedHost {
  readonly name: string
  /** The name of its node, if it has one. It is a guess for a host that could not be read. */
  readonly node: string | undefined
  /** The output of kube_cluster/files/directories.sh. */
  readonly directories: readonly string[]
}

/** local-path names a directory VOLUME_NAMESPACE_CLAIM. */
const claimIn = (path: string): string => basename(path).replace(/^pvc-[^_]+_([^_]+)_([^_]+)$/, '$1/$2')

export const deletedClaims = (directories: readonly string[]): string[] =>
  directories.filter((line) => line.startsWith('deleted ')).map(claimIn)

/**
 * Names the volumes that a reset deletes, and those whose files stay on the hosts.
 * @param volumes undefined if no server answers; the directories on the hosts are still known
 */
export function volumeLines(hosts: readonly WipedHost[], volumes: readonly Volume[] | undefined): string[] {
  const [deleted, kept] = [new Set<string>(), new Set<string>()]
  for (const { name, node, directories } of hosts) {
    const unnamed = new Set(
      (volumes ?? []).filter(({ kind, nodes }) => kind !== 'zone' && nodes.includes(node ?? '')),
    )
    for (const line of directories) {
      const [, fate, path = ''] = /^(deleted|kept) (.*)$/.exec(line) ?? []
      const inside = [...unnamed].filter((volume) =>
        `${volume.path}/`.includes(`/storage/${basename(path)}/`),
      )
      for (const volume of inside) unnamed.delete(volume)
      const labels = inside.length > 0 ? inside.map(describeVolume) : [`${claimIn(path)} on ${name}`]
      for (const label of labels) fate === 'deleted' ? deleted.add(label) : kept.add(`${label}, in ${path}`)
    }
    for (const volume of unnamed)
      if (volume.path?.startsWith('/var/lib/kubelet/')) deleted.add(describeVolume(volume))
      else kept.add(describeVolume(volume) + (volume.path === null ? '' : `, in ${volume.path}`))
  }
  return [
    ...(deleted.size > 0 ? [`these volumes are deleted: ${[...deleted].join('; ')}`] : []),
    ...(kept.size > 0
      ? [`these volumes leave the cluster, and their files stay: ${[...kept].join('; ')}`]
      : []),
    ...(volumes === undefined && hosts.some(({ node }) => node !== undefined)
      ? ['the volumes of the cluster could not be read, so it may have others']
      : []),
  ]
}
