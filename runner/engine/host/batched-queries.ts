import type { BatchedQuery, Query } from '../../modules/kit/batched-query.js'
import { assignments } from '../../transport/session/script.js'
import type { Connection, Outcome, RunOptions, Script } from '../../transport/transport.js'

/** Asks hosts queries; those of one kind that come at the same time, in one script. */
export type QueryHost = (connection: Connection, query: Query, options: RunOptions) => Promise<Outcome>

/** Sends each query as a script of its own. */
export const queryDirectly: QueryHost = (connection, query, options) => connection.run(query, options)

type Run = (script: Script) => Promise<Outcome>

/** Questions of one kind to one host, by what they ask; equal ones are sent once. */
type Group = Map<string, { readonly query: Script; readonly settle: ((outcome: Promise<Outcome>) => void)[] }>

/**
 * The probes of a loop's items, and those that are sent ahead, come in one go. What each of them would start a program for is
 * done by one program for all: to start it is most of what a probe costs a host.
 */
export function createQueryHost(): QueryHost {
  const groups = new Map<string, Group>()
  const numberOf = numbering()
  return async (connection, { batch, ...query }, options) => {
    const run: Run = (script) => connection.run(script, options)
    if (!batch || query.stdin !== undefined || options.onOutput) return run(query)
    const { become } = options
    const { environment, timeoutMs } = query
    const key = JSON.stringify([
      numberOf(connection),
      numberOf(batch),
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

/** A number for each object, so that it can be a part of a key. */
function numbering(): (object: object) => number {
  const numbers = new WeakMap<object, number>()
  let last = 0
  return (object) => {
    const number = numbers.get(object) ?? ++last
    numbers.set(object, number)
    return number
  }
}

function runGroup(group: Group, batch: BatchedQuery, run: Run): void {
  const text = [...group.values()]
  const outcomes = outcomesOf(
    text.map(({ query }) => query),
    batch,
    run,
  )
  for (const [at, { settle }] of text.entries()) {
    const outcome = outcomes.then((all) => all[at]!())
    for (const each of settle) each(outcome)
  }
}

/** Where the one script fails, each query is sent separately: that tells which of them it failed for. */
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
  // Of a task's time, each takes its part.
  const ranMs = (outcome.ranMs ?? 0) / queries.length
  return pieces.map((stdout) => () => ({ ...outcome, stdout, ranMs }))
}
