import type { BatchedQuery, Query } from '../../modules/kit/batched-query.js'
import { assignments } from '../../transport/session/script.js'
import type { Connection, Outcome, RunOptions, Script } from '../../transport/transport.js'

/** Runs a query on a host. May combine concurrent queries of the same kind into one script. */
export type QueryHost = (connection: Connection, query: Query, options: RunOptions) => Promise<Outcome>

/** Sends each query as a separate script. */
export const queryDirectly: QueryHost = (connection, query, options) => connection.run(query, options)

type Run = (script: Script) => Promise<Outcome>

/** Pending queries of one kind for one host, keyed by their arguments so that duplicates are sent only once. */
type Group = Map<string, { readonly query: Script; readonly settle: ((outcome: Promise<Outcome>) => void)[] }>

/**
 * Batches the queries issued in the same event loop tick, such as prefetched probes or those of a loop's items. A batch starts
 * its program once instead of once per query, and starting the program is most of the cost of a probe.
 */
export function createQueryHost(): QueryHost {
  const groups = new Map<string, Group>()
  const idOf = createIdAssigner()
  return async (connection, { batch, ...query }, options) => {
    const run: Run = (script) => connection.run(script, options)
    if (!batch || query.stdin !== undefined || options.onOutput) return run(query)
    const { become } = options
    const { environment, timeoutMs } = query
    const key = JSON.stringify([
      idOf(connection),
      idOf(batch),
      become ? [become.method, become.user] : [],
      environment,
      timeoutMs,
    ])
    const text = assignments({ ...query, environment: {} })
    const group = groups.get(key) ?? new Map()
    if (group.size === 0) {
      groups.set(key, group)
      setImmediate(() => {
        groups.delete(key)
        runGroup(group, batch, run)
      })
    }
    const { settle } = group.get(text) ?? { settle: [] }
    group.set(text, { query, settle })
    return new Promise((resolve) => settle.push(resolve))
  }
}

/** Returns a function that assigns each object a stable ID, for use in string keys. */
function createIdAssigner(): (object: object) => number {
  const numbers = new WeakMap<object, number>()
  let last = 0
  return (object) => numbers.getOrInsertComputed(object, () => ++last)
}

function runGroup(group: Group, batch: BatchedQuery, run: Run): void {
  const entries = [...group.values()]
  const outcomes = outcomesOf(
    entries.map(({ query }) => query),
    batch,
    run,
  )
  for (const [at, { settle }] of entries.entries()) {
    const outcome = outcomes.then((all) => all[at]!())
    for (const each of settle) each(outcome)
  }
}

/** Runs the queries as one script. If that fails, sends each query separately to find out which one failed. */
async function outcomesOf(
  queries: readonly Script[],
  batch: BatchedQuery,
  run: Run,
): Promise<(() => Promise<Outcome> | Outcome)[]> {
  const separate = queries.map((query) => () => run(query))
  if (queries.length === 1) return separate
  const { script, answers } = batch.join(queries)
  const { environment = {}, timeoutMs } = queries[0]!
  const outcome = await run({ ...script, environment, timeoutMs })
  if (outcome.kind === 'timedOut') return separate
  if (outcome.kind !== 'exited') return queries.map(() => () => outcome)
  const pieces = outcome.code === 0 && !outcome.truncated ? answers(outcome.stdout) : undefined
  if (!pieces) return separate
  // Split the run time evenly, so that each query uses only its share of the task's timeout.
  const ranMs = (outcome.ranMs ?? 0) / queries.length
  return pieces.map((stdout) => () => ({ ...outcome, stdout, ranMs }))
}
