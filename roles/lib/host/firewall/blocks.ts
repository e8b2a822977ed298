import { readAddress, writeAddress } from 'tsplay/kit'

/** A range of addresses from `first` (inclusive) to `end` (exclusive). */
interface Range {
  readonly version: 4 | 6
  readonly first: bigint
  readonly end: bigint
}

/** The maximum number of addresses that get individual rules. */
export const maxSingleSources = 32

const widthOf = (version: 4 | 6): number => (version === 4 ? 32 : 128)

/** Whether the string is an IP address or a network. */
export const isSource = (source: string): boolean => readAddress(source.split('/')[0]!) !== undefined

/** Whether a source is this address, or a network with it. */
export function contains(source: string, address: string): boolean {
  if (!isSource(source)) return false
  const [outer, inner] = [rangeOf(source), rangeOf(address)]
  return outer.version === inner.version && outer.first <= inner.first && inner.end <= outer.end
}

const localNetworks = [
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
]

/** Whether the text is an address that the internet may route. */
export const isPublic = (address: string): boolean =>
  isSource(address) &&
  (address.includes(':')
    ? contains('2000::/3', address)
    : !localNetworks.some((network) => contains(network, address)))

/** Merges the sources into the fewest CIDR blocks that cover them exactly. A short list of plain addresses is unchanged. */
export function compact(sources: readonly string[]): readonly string[] {
  const ranges = mergeRanges(sources.map(rangeOf))
  const count = ranges.reduce((sum, { first, end }) => sum + end - first, 0n)
  return count <= maxSingleSources && !sources.some((each) => each.includes('/'))
    ? sources
    : ranges.flatMap(blocksOf)
}

/** Subtracts the `removed` addresses from a source, and returns the remaining blocks. */
export function without(source: string, removed: readonly string[]): readonly string[] {
  const subtractRange = (ranges: readonly Range[], gap: Range): Range[] =>
    ranges.flatMap((range) =>
      gap.version !== range.version || gap.end <= range.first || gap.first >= range.end
        ? [range]
        : [
            { ...range, end: gap.first },
            { ...range, first: gap.end },
          ],
    )
  if (!source.includes('/')) return removed.includes(source) ? [] : [source]
  return removed
    .filter(isSource)
    .map(rangeOf)
    .reduce(subtractRange, [rangeOf(source)])
    .flatMap(blocksOf)
}

function rangeOf(source: string): Range {
  const [address = '', bits] = source.split('/')
  const { version, value } = readAddress(address)!
  const size = 1n << BigInt(widthOf(version) - Number(bits ?? widthOf(version)))
  const first = value - (value % size)
  return { version, first, end: first + size }
}

function mergeRanges(ranges: readonly Range[]): Range[] {
  const result: Range[] = []
  for (const range of ranges.toSorted((a, b) => a.version - b.version || Number(a.first - b.first))) {
    const last = result.at(-1)
    if (last?.version !== range.version || last.end < range.first) result.push(range)
    else if (range.end > last.end) result[result.length - 1] = { ...last, end: range.end }
  }
  return result
}

function blocksOf({ version, first, end }: Range): string[] {
  const blocks: string[] = []
  for (let at = first; at < end;) {
    let bits = 0n
    while (at % (2n << bits) === 0n && at + (2n << bits) <= end) bits++
    const address = writeAddress({ version, value: at })
    blocks.push(bits === 0n ? address : `${address}/${widthOf(version) - Number(bits)}`)
    at += 1n << bits
  }
  return blocks
}
