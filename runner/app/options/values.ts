import type { Shard } from '../../engine/shard/split.js'
import type { Diagnostic } from '../../errors.js'
import { EvaluationError } from '../../expression/compiled.js'
import { parseSshArgs } from '../../inventory/ssh-args.js'
import type { ReportRequest } from '../../report/files/index.js'

/** Parses the raw value of an option, and appends any errors to `problems`. */
export type Read<V = unknown, G = unknown> = (given: G, name: string, problems: Diagnostic[]) => V

type ReadText<V> = Read<V, string | undefined>

export function wholeNumber(fallback: number): ReadText<number> {
  return (given, name, problems) => positiveNumber(given, name, problems) ?? fallback
}

/** Parses a number of seconds into milliseconds. */
export const seconds: ReadText<number | undefined> = (given, name, problems) => {
  const value = positiveNumber(given, name, problems)
  return value === undefined ? undefined : value * 1000
}

/** Parses how long connections stay open after the run. The default comes from `TSPLAY_KEEP_CONNECTIONS`. */
export const keepAliveSeconds: ReadText<number | undefined> = (given, name, problems) => {
  const text = given ?? (process.env.TSPLAY_KEEP_CONNECTIONS || undefined)
  if (text === undefined) return undefined
  if (/^\d{1,5}$/.test(text)) return Number(text)
  const source = given === undefined ? 'TSPLAY_KEEP_CONNECTIONS' : name
  problems.push({ code: 'option', message: `${source} must be a number of seconds, not '${text}'` })
  return undefined
}

export const positiveNumber: ReadText<number | undefined> = (given, name, problems) => {
  if (given === undefined) return undefined
  if (/^[1-9]\d*$/.test(given)) return Number(given)
  problems.push({ code: 'option', message: `${name} must be a whole number above zero, not '${given}'` })
  return undefined
}

/** Parses a shard such as `2/3`. */
export const shardNumbers: ReadText<Shard | undefined> = (given, name, problems) => {
  if (given === undefined) return undefined
  const [index = 0, count = 0] = /^(\d{1,6})\/(\d{1,6})$/.exec(given)?.slice(1).map(Number) ?? []
  if (index >= 1 && index <= count) return { index, count }
  problems.push({
    code: 'option',
    message: `${name} must be I/N with I from 1 to N, such as 2/3, not '${given}'`,
  })
  return undefined
}

export function oneOf<const T extends string>(...known: readonly T[]): ReadText<T | undefined> {
  return (given, name, problems) => {
    const found = known.find((value) => value === given)
    if (given !== undefined && !found)
      problems.push({ code: 'option', message: `${name} must be one of ${known.join(', ')}, not '${given}'` })
    return found
  }
}

/** Flattens repeated, comma-separated values: `-t a,b -t c` yields three. */
export const commaList = (given: readonly string[] = []): readonly string[] =>
  given.flatMap((value) => value.split(',').map((word) => word.trim())).filter(Boolean)

/** Validates ssh arguments before any host is contacted, and returns the text unchanged. */
export const sshArguments: ReadText<string | undefined> = (given, name, problems) => {
  try {
    if (given !== undefined) parseSshArgs(given)
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error
    problems.push({ code: 'option', message: `${name}: ${error.message}`, hint: error.hint })
  }
  return given
}

/** Parses report requests such as `html=run.html`. */
export const reportFiles: Read<readonly ReportRequest[], readonly string[] | undefined> = (
  given = [],
  name,
  problems,
) =>
  given.flatMap((text) => {
    const [, kind, path] = /^(html|junit|trace)=(.+)$/s.exec(text) ?? []
    if (path !== undefined) return [{ kind: kind as ReportRequest['kind'], path }]
    const message = `${name} must be html=FILE, junit=FILE or trace=FILE, not '${text}'`
    problems.push({ code: 'option', message })
    return []
  })
