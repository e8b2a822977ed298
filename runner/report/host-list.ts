import { hostRanges } from '../host-ranges.js'

/** Up to this many hosts are listed individually. Longer lists are counted and compressed into ranges. */
const maxListedHosts = 8

export function hostCount({ length }: readonly string[]): string {
  return `${length} ${length === 1 ? 'host' : 'hosts'}`
}

/** Formats hosts as `a b c`, or long lists in inventory range syntax, as `200 hosts: web-[001:200]`. */
export function hostList(names: readonly string[]): string {
  // Sort the names, because results arrive in the order in which hosts finish.
  if (names.length <= maxListedHosts) return names.toSorted(compareNaturally).join(' ')
  return `${hostCount(names)}: ${hostRanges(names).join(' ')}`
}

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
