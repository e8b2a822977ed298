import { randomBytes } from 'node:crypto'
import type { Script } from '../../transport/transport.js'
import type { ScriptBuilder } from './script.js'

/** A read-only script. */
export interface Query extends Script {
  /** Combines this query with concurrent queries of the same kind to the same host. */
  readonly batch?: BatchedQuery
}

/** A kind of query that is cheaper in a batch, because each program is started once for all queries. */
export interface BatchedQuery {
  join(queries: readonly Script[]): BatchScript
}

export interface BatchScript {
  readonly script: Script
  /** Splits the batch output into each query's output, in order. Returns undefined if it cannot be split. */
  answers(stdout: Buffer): readonly Buffer[] | undefined
}

/** Builds a batch script with numbered variables (`path_1` for the first query) and a random separator line. */
export function buildBatchScript(
  script: ScriptBuilder<'count' | 'mark'>,
  queries: readonly Script[],
): { script: Script; mark: string } {
  const mark = randomBytes(16).toString('hex')
  const baseScript = script({ count: `${queries.length}`, mark })
  const all = { ...baseScript.vars }
  for (const [at, { vars = {} }] of queries.entries())
    for (const name of Object.keys(vars)) all[numberedName(name, at)] = vars[name]!
  return { script: { ...baseScript, vars: all }, mark }
}

const numberedNames = new Map<string, string[]>()

/** Caches the numbered names, because property lookups are faster with reused strings. */
function numberedName(name: string, at: number): string {
  const known = numberedNames.getOrInsert(name, [])
  known[at] ??= `${name}_${at + 1}`
  return known[at]
}

/** Defines the shell function `load N`, which sets the variables of the Nth query. */
export function loadQuery(vars: readonly string[]): string {
  const values = vars.map((name) => `${name}=\\$${name}_$1`).join(' ')
  return `${vars.map((name) => `${name}=''\n`).join('')}load() {
  eval "${values}"
}
`
}

/** Splits batch output at the separator lines. Returns undefined unless there are exactly `count` pieces. */
export function splitBatchOutput(stdout: Buffer, mark: string, count: number): readonly Buffer[] | undefined {
  const end = Buffer.from(`\n${mark}\n`)
  const pieces: Buffer[] = []
  for (let from = 0; from < stdout.length;) {
    const to = stdout.indexOf(end, from)
    if (to < 0) return undefined
    pieces.push(stdout.subarray(from, to))
    from = to + end.length
  }
  return pieces.length === count ? pieces : undefined
}
