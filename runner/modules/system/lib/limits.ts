/** A line of limits.conf. */
export interface Limit {
  readonly domain: string
  readonly type: string
  readonly item: string
  readonly value: string
  readonly comment?: string | undefined
  /** Whether to keep an existing value that is higher (`use_max`) or lower (`use_min`). */
  readonly use_max: boolean
  readonly use_min: boolean
}

/** Sets the limit in the lines. Returns the same array if nothing changes. */
export function setLimit(lines: readonly string[], limit: Limit): readonly string[] {
  const { domain, type, item } = limit
  const matches = (line: string) => {
    const words = readWords(line)
    return words.length === 4 && words[0] === domain && words[1] === type && words[2] === item
  }
  if (!lines.some(matches)) return [...lines, lineOf(limit, limit.value, limit.comment)]
  const after = lines.map((line) => {
    if (!matches(line)) return line
    const current = readWords(line)[3]!
    const value = chooseValue(limit, current)
    return value === current ? line : lineOf(limit, value, limit.comment ?? /#(.*)/.exec(line)?.[1])
  })
  return after.every((line, at) => line === lines[at]) ? lines : after
}

const readWords = (line: string) => line.replace(/#.*/, '').trim().split(/\s+/)

const lineOf = ({ domain, type, item }: Limit, value: string, comment: string | undefined) =>
  [domain, type, item, value, ...(comment ? [`#${comment}`] : [])].join('\t')

function chooseValue({ item, value, use_max, use_min }: Limit, current: string): string {
  const numericValue = (one: string) =>
    item !== 'nice' && item !== 'priority' && /^(unlimited|infinity|-1)$/.test(one)
      ? Number.POSITIVE_INFINITY
      : Number(one)
  if (use_max && numericValue(current) >= numericValue(value)) return current
  if (use_min && numericValue(current) <= numericValue(value)) return current
  return value
}
