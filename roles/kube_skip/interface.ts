import type { Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import type { Absence } from 'tsplay/roles/kube_state/lib/state.js'

export interface Params {
  /** What a skipped node misses, if it is not the inventory. */
  kube_skip_misses?: Text
  /** The change of this run that would lock a skipped node out. */
  kube_skip_lockout?: Text
  /** The hosts and nodes that the command removes, which may be down. */
  kube_skip_except?: readonly string[]
  /** The sizes to which the command shrinks pools. */
  kube_skip_sizes?: readonly { pool: string; size: unknown }[]
}

export interface Results {
  /** Set if an agent of the run does not answer. */
  kube_absences: { agents: readonly Absence[]; lines: readonly string[] }
}
