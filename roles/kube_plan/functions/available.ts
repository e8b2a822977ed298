import { pure } from 'tsplay'
import { bool } from 'tsplay/kit'
import type { Placement } from 'tsplay/roles/lib/applications/placement.js'

/** Returns the workloads that must be available at the end. A pod cannot start on a node that has joined again without its volume. */
export const kubeAvailable = pure(
  (workloads: readonly Placement[], rejoins: unknown, discardsVolumes: unknown): string[] => {
    const losesVolumes = bool.parse(rejoins ?? false) && bool.parse(discardsVolumes ?? false)
    return workloads.flatMap(({ name, pods }) =>
      losesVolumes && pods.some(({ volumes }) => volumes.length > 0) ? [] : name,
    )
  },
)
