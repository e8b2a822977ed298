/** Python's `str.capitalize`. */

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase()

export const titleCase = (text: string): string =>
  text.toLowerCase().replace(/\p{L}+/gu, (word) => word.charAt(0).toUpperCase() + word.slice(1))

export function replaceText(text: string, from: string, to: string, maxCount = -1): string {
  if (maxCount < 0) return text.replaceAll(from, () => to)
  const parts = text.split(from)
  const replaced = Math.min(maxCount, parts.length - 1)
  return (
    parts.slice(0, replaced + 1).join(to) +
    parts
      .slice(replaced + 1)
      .map((part) => from + part)
      .join('')
  )
}

export function strip(text: string, chars: string | undefined, side: 'start' | 'end' | 'both'): string {
  const isStripped = (char: string): boolean => (chars === undefined ? /\s/.test(char) : chars.includes(char))
  let [from, to] = [0, text.length]
  while (side !== 'end' && from < to && isStripped(text[from]!)) from++
  while (side !== 'start' && to > from && isStripped(text[to - 1]!)) to--
  return text.slice(from, to)
}

/** Python's `str.split`. Without a separator, splits on whitespace and drops empty parts. */
export function splitText(text: string, separator: string | undefined, maxSplits = -1): string[] {
  if (separator !== undefined) {
    const parts = text.split(separator)
    return maxSplits < 0 || parts.length <= maxSplits + 1
      ? parts
      : [...parts.slice(0, maxSplits), parts.slice(maxSplits).join(separator)]
  }
  const trimmed = text.trim()
  if (trimmed === '') return []
  const words = trimmed.split(/\s+/)
  if (maxSplits < 0 || words.length <= maxSplits + 1) return words
  return [...words.slice(0, maxSplits), trimmed.replace(new RegExp(`^(?:\\S+\\s+){${maxSplits}}`), '')]
}

/** Python's `str.rsplit`: like `splitText`, but the limit counts splits from the end. */
export function splitAtEnd(text: string, separator: string | undefined, maxSplits = -1): string[] {
  const parts = splitText(text, separator)
  if (maxSplits < 0 || parts.length <= maxSplits + 1) return parts
  const last = parts.slice(parts.length - maxSplits)
  if (separator !== undefined) return [parts.slice(0, -maxSplits || undefined).join(separator), ...last]
  return [text.trim().replace(new RegExp(`(?:\\s+\\S+){${maxSplits}}$`), ''), ...last]
}
