/** The maximum number of hosts that one entry may expand to. */
const maxHosts = 100_000

/** The maximum for all ranges of an inventory together. Other hosts are bounded by the size of their files. */
const maxHostsOfRanges = 200_000

export interface RangeCount {
  hosts: number
}

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Thrown if a host range cannot be expanded. */
export class RangeSyntaxError extends Error {}

/**
 * Expands the `[begin:end]` and `[begin:end:step]` ranges in a host pattern such as `node[01:50]`, from left to right.
 * The rules are Ansible's:
 * - Both bounds are inclusive, and a missing `begin` is 0.
 * - A zero-padded `begin` sets the width, and `end` must have the same length.
 * - Letters run from a to z, then from A to Z.
 * - A descending numeric range is empty.
 * @param count the hosts of the inventory's earlier ranges. Those of this one are added
 * @throws RangeSyntaxError
 */
export function expandRanges(pattern: string, count: RangeCount = { hosts: 0 }): string[] {
  if (!pattern.includes('[')) return expand(pattern)
  const names = count.hosts > maxHostsOfRanges ? [] : expand(pattern)
  count.hosts += names.length
  if (count.hosts > maxHostsOfRanges)
    throw new RangeSyntaxError(`the ranges of the inventory have more than ${maxHostsOfRanges} hosts in all`)
  return names
}

function expand(pattern: string): string[] {
  const open = pattern.indexOf('[')
  if (open < 0) {
    if (pattern.includes(']')) throw new RangeSyntaxError('] without [')
    return [pattern]
  }
  const close = pattern.indexOf(']', open)
  if (close < 0) throw new RangeSyntaxError('[ without ]')
  const items = sequence(pattern.slice(open + 1, close))
  const tails = expand(pattern.slice(close + 1))
  if (items.length * tails.length > maxHosts) throw new RangeSyntaxError(`more than ${maxHosts} hosts`)
  return items.flatMap((item) => tails.map((tail) => pattern.slice(0, open) + item + tail))
}

function sequence(range: string): string[] {
  const bounds = range.split(':')
  if (bounds.length !== 2 && bounds.length !== 3)
    throw new RangeSyntaxError(`[${range}] is not a range: write [begin:end] or [begin:end:step]`)
  const [begin = '', end = '', by = '1'] = bounds
  if (end === '') throw new RangeSyntaxError(`[${range}] has no end`)
  if (!/^[1-9][0-9]*$/.test(by)) throw new RangeSyntaxError(`[${range}]: the step must be 1 or more`)
  return letterIndex(begin) >= 0 && letterIndex(end) >= 0
    ? letterRange(range, letterIndex(begin), letterIndex(end), Number(by))
    : numberRange(range, begin === '' ? '0' : begin, end, Number(by))
}

function letterIndex(text: string): number {
  return text.length === 1 ? letters.indexOf(text) : -1
}

function letterRange(range: string, from: number, to: number, step: number): string[] {
  if (from > to) throw new RangeSyntaxError(`[${range}] ends before it begins`)
  return [...letters.slice(from, to + 1)].filter((_, index) => index % step === 0)
}

function numberRange(range: string, begin: string, end: string, step: number): string[] {
  const isNumber = /^-?[0-9]+$/
  if (!isNumber.test(begin) || !isNumber.test(end))
    throw new RangeSyntaxError(`[${range}]: both ends must be numbers or single letters`)
  const width = /^0./.test(begin) ? begin.length : 0
  if (width > 0 && end.length !== width)
    throw new RangeSyntaxError(`[${range}]: with leading zeros, both ends must have the same length`)
  const [from, to] = [Number(begin), Number(end)]
  const count = Math.max(0, Math.floor((to - from) / step) + 1)
  if (count > maxHosts) throw new RangeSyntaxError(`[${range}] is more than ${maxHosts} hosts`)
  return Array.from({ length: count }, (_, index) => String(from + index * step).padStart(width, '0'))
}
