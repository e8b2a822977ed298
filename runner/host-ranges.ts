export const amount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export const hostCount = ({ length }: readonly string[]): string => amount(length, 'host')

export interface ListStyle {
  /** What a long list counts. Default: `host`. */
  readonly noun?: string
  /** Whether each name must appear, at least in a range. */
  readonly isWhole?: boolean
  /** Whether the order of the names has a meaning. */
  readonly isOrdered?: boolean
  readonly separator?: string
}

/** Longer lists are counted and compressed into ranges, and more ranges are cut. */
const [maxNames, maxRanges] = [8, 6]

/** Formats hosts as `a, b, c`, or many in the range syntax of inventories, as `200 hosts: web-[001:200]`. */
export function hostList(
  names: readonly string[],
  { noun = 'host', isWhole, isOrdered, separator = ', ' }: ListStyle = {},
): string {
  const sorted = isOrdered ? names : names.toSorted(compareNaturally)
  if (names.length <= maxNames) return sorted.join(separator)
  const ranges = hostRanges(sorted)
  const shown = isWhole || ranges.length <= maxRanges ? ranges : [...ranges.slice(0, maxRanges - 1), '…']
  return `${amount(names.length, noun)}: ${shown.join(separator)}`
}

/** The style of the lines of tasks. */
export const asWords: ListStyle = { isWhole: true, separator: ' ' }

/** Sorts `web-2` before `web-10`. `Intl.Collator` is avoided because loading it takes longer than the whole report. */
function compareNaturally(a: string, b: string): number {
  const [partsA, partsB] = [a, b].map((name) => name.split(/(\d+)/))
  for (const [index, part] of partsA!.entries()) {
    const otherPart = partsB![index] ?? ''
    if (part === otherPart) continue
    const difference = index % 2 === 1 ? Number(part) - Number(otherPart) : 0
    return difference || (part < otherPart ? -1 : 1)
  }
  return partsA!.length - partsB!.length
}

/** Compresses names with consecutive numbers into ranges. */
export function hostRanges(names: readonly string[]): string[] {
  const families = new Map<string, { before: string; after: string; numbers: string[] }>()
  for (const name of names) {
    const [, before = name, number = '', after = ''] = /^(.*?)(\d+)(\D*)$/s.exec(name) ?? []
    const key = JSON.stringify([before, after, number === ''])
    families.getOrInsert(key, { before, after, numbers: [] }).numbers.push(number)
  }
  return [...families.values()].flatMap(({ before, after, numbers }) =>
    runs(numbers).map(([first, last]) =>
      first === last ? `${before}${first}${after}` : `${before}[${first}:${last}]${after}`,
    ),
  )
}

/** Returns the first and last number of each consecutive run. A zero-padded run contains only numbers of one width. */
function runs(numbers: readonly string[]): [string, string][] {
  const found: [string, string][] = []
  for (const number of numbers.toSorted((a, b) => Number(a) - Number(b))) {
    const last = found.at(-1)
    const hasSamePadding = last?.[0].length === number.length || !/^0./.test(`${last?.[0]}`)
    if (last && hasSamePadding && Number(number) === Number(last[1]) + 1) last[1] = number
    else found.push([number, number])
  }
  return found
}
