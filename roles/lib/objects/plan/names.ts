/** Lists some names, and counts the others. */
export function someOf(names: readonly string[], limit = 3): string {
  const all = [...new Set(names)]
  return all.length > limit + 1
    ? `${all.slice(0, limit).join(', ')} and ${all.length - limit} more`
    : all.join(', ')
}

export const allOf = (names: readonly string[]): string => [...new Set(names)].join(', ')
