import { ForbiddenEffects } from '../../expression/effects.js'
import { type HostRead, isVolatile, readsAreCurrent } from '../../expression/variable-cache.js'
import type { Batch, Run } from '../context.js'
import { currentRevision, isUnchangedSince } from '../host/revisions.js'

/** The minimum number of reads for which hosts share a result in a sharded run, where the guard checks each reading host. */
const shardThreshold = 16

/** The result of revalidating `hostvars` reads, and the state that it is valid for. */
interface Comparison {
  readonly isCurrent: boolean
  /** The variables that the reads depend on, directly or indirectly, on any host. */
  readonly names: ReadonlySet<string>
  readonly revision: number
  readonly inventory: Run['inventory']['current']
  /** The number of secret names. If it grows, the reads must be repeated, because reading a secret masks its value. */
  readonly secretNames: number
}

/** Cached per batch, because `hostvars` is the same for all its hosts and tasks. */
const comparisons = new WeakMap<Batch['hosts'], WeakMap<readonly HostRead[], Comparison>>()

/**
 * Checks whether the `hostvars` reads behind a cached value still return the same results. The hosts of a batch share the
 * answer until a dependency changes. Otherwise, a value that reads every host would take quadratic time.
 * @param hostvarsIn creates a fresh `hostvars` view with an empty cache
 */
export function confirmReads(
  reads: readonly HostRead[],
  run: Run,
  batch: Batch,
  hostvarsIn: (run: Run) => object,
): boolean | undefined {
  if (!run.options.prefetch || (run.shard && reads.length < shardThreshold)) return undefined
  const batchComparisons = comparisons.getOrInsertComputed(batch.hosts, () => new WeakMap())
  const last = batchComparisons.get(reads)
  if (last && isStillValid(last, run)) {
    if (last.isCurrent && run.onVariable) for (const name of last.names) run.onVariable(name)
    return last.isCurrent
  }
  const names = new Set<string>()
  const onVariable = (name: string): void => {
    names.add(name)
    run.onVariable?.(name)
  }
  // An impure call must run in the task's own scope, which keeps the result. Here it would run a second time.
  const effects = new ForbiddenEffects()
  let isCurrent = false
  const mayDiffer = isVolatile(() => {
    try {
      isCurrent = readsAreCurrent(reads, hostvarsIn({ ...run, onVariable, effects }))
    } catch (error) {
      if (effects.count === 0) throw error
    }
  })
  if (effects.count > 0) return undefined
  const state = {
    revision: currentRevision(),
    inventory: run.inventory.current,
    secretNames: run.secretNames.size,
  }
  if (!mayDiffer) batchComparisons.set(reads, { isCurrent, names, ...state })
  return isCurrent
}

function isStillValid({ revision, names, inventory, secretNames }: Comparison, run: Run): boolean {
  return (
    inventory === run.inventory.current &&
    secretNames === run.secretNames.size &&
    isUnchangedSince(revision, names)
  )
}
