import { readJson } from '../../kit/outcome.js'
import type { Row } from './define.js'
import { pgText } from './postgresql.js'
import { maskSql } from './sql-text.js'

const [nullMark, rowEnd, fieldEnd] = ['\x1d', '\x1e', '\x1f']

/** Makes psql print rows as `readResult` expects them. */
export const outputFormat = [
  'tuples_only off',
  'footer off',
  "null '\\035'",
  "recordsep '\\036'",
  "fieldsep '\\037'",
].map((setting) => `\\pset ${setting}`)

/** An entry of `query`. It may contain several statements, and the last one provides the result. */
export interface Statement {
  /** The statements before `sql`, whose output is discarded. */
  readonly before: string
  readonly sql: string
  readonly verb: string
  /** `json`: the server sends typed rows. `text`: the statement cannot be a subquery, so all values are text. */
  readonly rows: 'json' | 'text' | 'none'
}

export function readStatement(text: string): Statement {
  const masked = maskSql(text, 'postgresql').replace(/[\s;]+$/, '')
  const code = masked.slice(masked.lastIndexOf(';') + 1).trimStart()
  const start = masked.length - code.length
  const verb = /\w+/.exec(code)?.[0].toUpperCase() ?? ''
  const hasRows =
    /^(SELECT|VALUES|TABLE|WITH|SHOW|EXPLAIN|FETCH|CALL|EXECUTE)$/.test(verb) ||
    (isChange(verb) && /\breturning\b/i.test(code))
  // A rule may have semicolons within parentheses.
  if (!hasRows || code.split('(').length !== code.split(')').length)
    return { before: '', sql: text, verb, rows: 'none' }
  const last = text.slice(start, masked.length)
  const json = asJson(last, code, verb)
  return {
    before: masked.includes(';') ? text.slice(0, start) : '',
    sql: json ?? last,
    verb,
    rows: json ? 'json' : 'text',
  }
}

const isChange = (verb: string): boolean => /^(INSERT|UPDATE|DELETE|MERGE)$/.test(verb)

function asJson(sql: string, code: string, verb: string): string | undefined {
  const [, setting] = /^show\s+(?!all\b)"?([\w.]+)"?$/i.exec(sql) ?? []
  if (setting !== undefined)
    return `SELECT json_build_object(${pgText(setting)}, current_setting(${pgText(setting)}))`
  if (isChange(verb)) return `WITH tsplay AS (${sql}) SELECT row_to_json(tsplay) FROM tsplay`
  const writes = /\b(?:into|delete\s+from|update\b.*\bset)\b/is.test(code)
  return /^(SELECT|VALUES|TABLE|WITH)$/.test(verb) && !writes
    ? `SELECT row_to_json(tsplay) FROM (${sql}) AS tsplay`
    : undefined
}

/** Parses the rows and the command tag from psql's output for a statement. */
export function readResult(
  { verb, rows: format }: Statement,
  output: string,
): { rows: Row[]; status: string } {
  if (format === 'none') return { rows: [], status: output.trimEnd().split('\n').at(-1)! }
  const tag = /(?:^|\n)((?:INSERT \d+|UPDATE|DELETE|MERGE|SELECT) \d+|CALL)\n$/.exec(output)
  const [header = '', ...records] = output.slice(0, tag?.index ?? -1).split(rowEnd)
  const names = header.split(fieldEnd)
  const rows = records.map(
    (record): Row =>
      format === 'json'
        ? (readJson('psql', record) as Row)
        : Object.fromEntries(
            record.split(fieldEnd).map((value, at) => [names[at], value === nullMark ? null : value]),
          ),
  )
  const tagPrefix = isChange(verb) ? verb.replace('INSERT', 'INSERT 0') : 'SELECT'
  return {
    rows,
    status: tag?.[1] ?? (/^(SHOW|EXPLAIN|CALL)$/.test(verb) ? verb : `${tagPrefix} ${rows.length}`),
  }
}
