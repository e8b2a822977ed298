import { isDeepStrictEqual } from 'node:util'
import type { Diagnostic } from '../../errors.js'
import { isMapping, JsonLimitError, parseLimitedJson } from '../../json.js'
import { toPlain } from '../../syntax/read.js'
import { parseYamlData, stringifyYaml } from '../../syntax/yaml.js'
import { booleanOf } from '../booleans.js'
import { EvaluationError } from '../compiled.js'
import { hasVaultTag } from '../vault.js'
import { text } from './argument.js'

export function toJson(value: unknown, indent = 0): string {
  if (value === undefined) throw new EvaluationError('toJson: the value is undefined')
  return JSON.stringify(value, undefined, indent)
}

export function toYaml(value: unknown): string {
  if (value === undefined) throw new EvaluationError('toYaml: the value is undefined')
  return stringifyYaml(value).replace(/\n$/, '')
}

export function fromJson(value: unknown): unknown {
  try {
    return parseLimitedJson(text('fromJson', value))
  } catch (error) {
    throw error instanceof JsonLimitError ? new EvaluationError(`fromJson: ${error.message}`) : error
  }
}

/** Parses YAML as plain data. Templates in it are never compiled, because the text may come from a host. */
export function fromYaml(value: unknown): unknown {
  const errors: Diagnostic[] = []
  const file = { path: '(text)', text: text('fromYaml', value) }
  const node = parseYamlData(
    file,
    (diagnostic) => diagnostic.severity !== 'warning' && errors.push(diagnostic),
  )
  if (errors[0]) throw new EvaluationError(`fromYaml: ${errors[0].message}`)
  if (node && hasVaultTag(node))
    throw new EvaluationError(
      'fromYaml: the text contains a !vault value',
      undefined,
      'read the file with include_vars',
    )
  return node ? toPlain(node) : null
}

export function toBool(value: unknown): boolean {
  const found = booleanOf(value)
  if (found !== undefined) return found
  const shown = typeof value === 'string' ? `'${value}'` : value === null ? 'null' : `a ${typeof value}`
  throw new EvaluationError(`toBool: expected true, yes, on, 1, false, no, off or 0, not ${shown}`)
}

export function unique(list: unknown): unknown[] {
  if (!Array.isArray(list)) throw new EvaluationError('unique: expected a list')
  const scalars = new Set<unknown>()
  const objects: unknown[] = []
  return list.filter((item) => {
    if (item === null || typeof item !== 'object') return !scalars.has(item) && scalars.add(item)
    return !objects.some((other) => isDeepStrictEqual(other, item)) && objects.push(item)
  })
}

/** A longer range is almost certainly a bug and would exhaust memory. */
const maxRange = 1_000_000

export function range(start: unknown, end?: unknown, step: unknown = 1): number[] {
  const [from, to] = end === undefined ? [0, start] : [start, end]
  const numbers = [from, to, step]
  if (!numbers.every((n): n is number => typeof n === 'number' && Number.isFinite(n)) || step === 0)
    throw new EvaluationError('range: expected numbers, and a step other than 0')
  const [a, b, by] = numbers as [number, number, number]
  const length = Math.max(0, Math.ceil((b - a) / by))
  if (length > maxRange) throw new EvaluationError(`range: more than ${maxRange} numbers`)
  return Array.from({ length }, (_, index) => a + index * by)
}

export function combine(...objects: unknown[]): unknown {
  return objects.reduce((left, right) => {
    if (!isMapping(right)) throw new EvaluationError('combine: expected objects')
    return merge(left, right)
  }, {})
}

function merge(left: unknown, right: unknown): unknown {
  if (!isMapping(left) || !isMapping(right)) return right
  const merged = new Map(Object.entries(left))
  for (const [key, value] of Object.entries(right))
    merged.set(key, merged.has(key) ? merge(merged.get(key), value) : value)
  return Object.fromEntries(merged)
}
