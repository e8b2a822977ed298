import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

/** Splits the names of an option, or of the answer to its question. An empty text stays one name, which no node has. */
export const kubeNodeNames = pure((given: unknown): string[] => String(given).match(/[^\s,]+/g) ?? [''])

/** Returns the hosts that the run leaves out so far, each as `host/NAME`. */
export const kubeUnselected = pure((groups: Readonly<Record<string, Hosts>>): string[] =>
  (groups.tsplay_skipped ?? []).map((host) => `host/${host}`),
)
