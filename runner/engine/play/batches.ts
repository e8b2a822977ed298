import type { Compiled, Scope } from '../../expression/compiled.js'
import { EvaluationError } from '../../expression/compiled.js'

/**
 * Splits a play's hosts into `serial` batches of the given sizes. The last size repeats.
 * A size of zero, or an empty list, puts all remaining hosts in one batch.
 */
export function splitIntoBatches<T>(hosts: readonly T[], sizes: readonly number[]): T[][] {
  const batches: T[][] = []
  for (let from = 0, batchIndex = 0; from < hosts.length; batchIndex++) {
    const size = sizes[Math.min(batchIndex, sizes.length - 1)] ?? 0
    const take = size > 0 ? size : hosts.length
    batches.push(hosts.slice(from, from + take))
    from += take
  }
  return batches
}

/**
 * Evaluates `serial` into batch sizes. A percentage of `total` is rounded down, to at least one host.
 * @throws EvaluationError if a value is neither a number nor a percentage
 */
export function batchSizes(serial: readonly Compiled[], total: number, scope: Scope): number[] {
  return serial.flatMap((compiled) => {
    const value = compiled.evaluate(scope)
    return (Array.isArray(value) ? value : [value]).map((size) => batchSize(size, total, compiled))
  })
}

function batchSize(size: unknown, total: number, at: Compiled): number {
  const text = String(size).trim()
  if (/^\d+(\.\d+)?%$/.test(text)) return Math.max(1, Math.floor((Number.parseFloat(text) / 100) * total))
  if (/^-?\d+$/.test(text)) return Number(text)
  throw new EvaluationError(`'serial' must be a number or a percentage, not '${text}'`, at.span)
}
