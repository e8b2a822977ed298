import type { Scope } from '../../expression/compiled.js'
import { playbookVariables } from '../../run-names.js'
import { maxPrefetchAgeMs } from '../freshness.js'
import type { Planned } from './module.js'

/** Passes probe results from the check under the locks to the real run that follows it. */
export interface CheckedProbes {
  /** Runs the probe, and stores its result. */
  record(key: string, probe: () => Promise<Planned>): Promise<Planned>
  /** Returns the stored result, but only once, so that a retry reads the host. Runs the probe if the result is stale. */
  take(key: string, probe: () => Promise<Planned>): Promise<Planned>
  /** Drops all results, because a host may have changed. */
  discard(): void
}

export function createCheckedProbes(now: () => number = () => performance.now()): CheckedProbes {
  const stored = new Map<string, { readonly at: number; readonly planned: Planned } | undefined>()
  return {
    async record(key, probe) {
      const at = now()
      const planned = await probe()
      // Probes with one key may differ, such as in their environment, so none of them is reused.
      stored.set(key, stored.has(key) ? undefined : { at, planned })
      return planned
    },
    async take(key, probe) {
      const entry = stored.get(key)
      stored.delete(key)
      return entry && now() - entry.at < maxPrefetchAgeMs ? entry.planned : probe()
    },
    discard: () => stored.clear(),
  }
}

export const allowsReuse = (scope: Scope): boolean =>
  scope.lookup(playbookVariables.reusesCheck)?.value === true
