/** Compresses names with consecutive numbers into ranges. */
export function hostRanges(names: readonly string[]): string[] {
  const families = new Map<string, { before: string; after: string; numbers: string[] }>()
  for (const name of names) {
    const [, before = name, number = '', after = ''] = /^(.*?)(\d+)(\D*)$/s.exec(name) ?? []
    const key = JSON.stringify([before, after, number === ''])
    const family = families.get(key) ?? { before, after, numbers: [] }
    family.numbers.push(number)
    families.set(key, family)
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
