import type { Release } from '../cluster/releases.js'

/** Extracts the release from the output of `k3s --version`. */
export const parseRelease = (output = ''): Release | null => / version (v\d\S+)/.exec(output)?.[1] ?? null
