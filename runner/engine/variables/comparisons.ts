import { type HostRead, isVolatile, readsAreCurrent } from '../../expression/variable-cache.js'
import type { Batch, Run } from '../context.js'
import { currentRevision, isUnchangedSince } from '../host/revisions.js'

/** Fewer reads are simply repeated. */
const manyReads = 16

/** The result of repeating reads through `hostvars`, and the state that it holds for. */
interface Comparison {
  readonly isCurrent: boolean
  /** The variables that the reads needed, directly or not, on any host. */
  readonly names: ReadonlySet<string>
  readonly revision: number
  readonly inventory: Run['inventory']['current']
  /** Reading a variable masks its value if its name is secret by then. */
  readonly secretNames: number
}

/** `hostvars` is the same for all hosts and tasks of a batch. */
const comparisons = new WeakMap<Batch['hosts'], WeakMap<readonly HostRead[], Comparison>>()

/**
 * Whether the reads of a cached value still give the same. One host repeats them, and the others of its batch take the result, until
 * a variable that they need changes. Otherwise a value that reads all hosts would cost each host a pass over all hosts.
 * @param hostvarsIn makes new views, which have read nothing yet
 */
export function confirmReads(
  reads: readonly HostRead[],
  run: Run,
  batch: Batch,
  hostvarsIn: (run: Run) => object,
): boolean | undefined {
  if (reads.length < manyReads || !run.options.prefetch) return undefined
  const ofBatch = comparisons.get(batch.hosts) ?? new WeakMap<readonly HostRead[], Comparison>()
  comparisons.set(batch.hosts, ofBatch)
  const last = ofBatch.get(reads)
  if (last && stillHolds(last, run)) {
    if (last.isCurrent && run.onVariable) for (const name of last.names) run.onVariable(name)
    return last.isCurrent
  }
  const names = new Set<string>()
  const onVariable = (name: string): void => {
    names.add(name)
    run.onVariable?.(name)
  }
  let isCurrent = false
  const mayDiffer = isVolatile(() => {
    isCurrent = readsAreCurrent(reads, hostvarsIn({ ...run, onVariable }))
  })
  const state = {
    revision: currentRevision(),
    inventory: run.inventory.current,
    secretNames: run.secretNames.size,
  }
  if (!mayDiffer) ofBatch.set(reads, { isCurrent, names, ...state })
  return isCurrent
}

function stillHolds({ revision, names, inventory, secretNames }: Comparison, run: Run): boolean {
  return (
    inventory === run.inventory.current &&
    secretNames === run.secretNames.size &&
    isUnchangedSince(revision, names)
  )
}
