import type { Compiled, Scope } from '../../expression/compiled.js'
import { EvaluationError } from '../../expression/compiled.js'
import { keywordValue } from '../../playbook/keyword-values.js'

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

/** The value of `serial`: the sizes of the batches, or the hosts of each batch. */
export type Serial =
  { readonly sizes: readonly number[] } | { readonly lists: readonly (readonly string[])[] }

/**
 * Evaluates `serial`. A percentage of `total` is rounded down, to at least one host.
 * @throws EvaluationError if a value is no number, percentage or list of hosts
 */
export function readSerial(serial: readonly Compiled[], total: number, scope: Scope): Serial {
  const items = serial.flatMap((compiled) => {
    const value = keywordValue('serial', compiled, scope) ?? []
    return (Array.isArray(value) ? value : [value]).map((item: unknown) => ({ item, compiled }))
  })
  if (items.length > 0 && items.every(({ item }) => Array.isArray(item)))
    return { lists: items.map(({ item }) => (item as readonly unknown[]).map(String)) }
  return { sizes: items.map(({ item, compiled }) => batchSize(item, total, compiled)) }
}

/**
 * Returns the listed batches, without the hosts that the play does not have. No batch takes a host of another.
 * @throws EvaluationError unless each of `hosts` is in exactly one list
 */
export function listedBatches(
  hosts: readonly string[],
  lists: readonly (readonly string[])[],
  at: Compiled,
): string[][] {
  const counts = new Map(hosts.map((host) => [host, 0]))
  for (const host of lists.flat()) if (counts.has(host)) counts.set(host, counts.get(host)! + 1)
  for (const [host, count] of counts)
    if (count !== 1)
      throw new EvaluationError(
        `'serial' must list each host of the play once, but lists ${host} ${count} times`,
        at.span,
      )
  return lists.map((list) => list.filter((host) => counts.has(host)))
}

function batchSize(size: unknown, total: number, at: Compiled): number {
  const text = Array.isArray(size) ? JSON.stringify(size) : String(size).trim()
  if (/^\d+(\.\d+)?%$/.test(text)) return Math.max(1, Math.floor((Number.parseFloat(text) / 100) * total))
  if (/^-?\d+$/.test(text)) return Number(text)
  throw new EvaluationError(`'serial' must be a number or a percentage, not '${text}'`, at.span)
}
