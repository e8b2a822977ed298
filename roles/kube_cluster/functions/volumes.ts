import { pure } from 'tsplay'
import type { Text } from 'tsplay/roles/lib/cluster/types.js'
import { describeVolume, lossProblem, lostVolumes } from 'tsplay/roles/lib/volumes/loss.js'
import type { Volume } from 'tsplay/roles/lib/volumes/volumes.js'

/** Returns the refusal to take these nodes out of the cluster, or null if no volume is lost. */
export const kubeVolumeLoss = pure(
  (volumes: readonly Volume[], nodes: readonly string[]): Text =>
    lossProblem(lostVolumes(volumes, nodes)) ?? null,
)

/** Names the volumes that a backup leaves out. `volumes` is undefined if they could not be read. */
export const kubeBackupOmissions = pure(({ volumes }: { volumes?: readonly Volume[] }): string => {
  const text = 'the backup has no volume data'
  if (volumes === undefined) return `${text}, and they could not be listed`
  return volumes.length === 0
    ? `${text}; the cluster has none`
    : `${text}. Back these up separately: ${volumes.map(describeVolume).join(', ')}`
})
