import type { Query } from '../../modules/kit/batched-query.js'
import type { Connection, Outcome, RunOptions } from '../../transport/transport.js'
import type { QueryHost } from './batched-queries.js'

/** Shorter than any pause between two tasks. */
const maxAgeMs = 1000

interface Answer {
  readonly query: string
  readonly until: number
  readonly outcome: Outcome
}

/**
 * Answers a query from the output of the previous script on the connection, such as the state of a file that it has just written.
 * Any script that may change a host discards all answers.
 */
export function withKnownAnswers(
  queryHost: QueryHost,
  now: () => number = () => performance.now(),
): QueryHost {
  const answers = new Map<Connection, Answer>()
  return async (connection, query, options) => {
    if (!query.repeatable) answers.clear()
    const known = answers.get(connection)
    answers.delete(connection)
    if (known && now() < known.until && known.query === textOf(query, options)) return known.outcome
    const outcome = await queryHost(connection, query, options)
    if (query.tells && outcome.kind === 'exited' && outcome.code === 0) {
      const { query: next, stdout } = query.tells(outcome.stdout)
      answers.set(connection, {
        query: textOf({ ...next, environment: query.environment ?? {} }, options),
        until: now() + maxAgeMs,
        outcome: { ...outcome, stdout, ranMs: 0 },
      })
    }
    return outcome
  }
}

/** All that an answer depends on, but for the connection. */
const textOf = ({ body, vars, environment, stdin }: Query, { become }: RunOptions): string =>
  JSON.stringify([become?.method, become?.user, body, vars, environment ?? {}, stdin])
