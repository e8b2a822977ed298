/** Python's `str.capitalize`. */

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase()

export const titleCase = (text: string): string =>
  text.toLowerCase().replace(/\p{L}+/gu, (word) => word.charAt(0).toUpperCase() + word.slice(1))

export function replaceText(text: string, from: string, to: string, most = -1): string {
  if (most < 0) return text.replaceAll(from, () => to)
  const parts = text.split(from)
  const replaced = Math.min(most, parts.length - 1)
  return (
    parts.slice(0, replaced + 1).join(to) +
    parts
      .slice(replaced + 1)
      .map((part) => from + part)
      .join('')
  )
}

export function strip(text: string, signs: string | undefined, side: 'start' | 'end' | 'both'): string {
  const isStripped = (sign: string): boolean => (signs === undefined ? /\s/.test(sign) : signs.includes(sign))
  let [from, to] = [0, text.length]
  while (side !== 'end' && from < to && isStripped(text[from]!)) from++
  while (side !== 'start' && to > from && isStripped(text[to - 1]!)) to--
  return text.slice(from, to)
}

/** Python's `str.split`. Without a separator, splits on whitespace and drops empty parts. */
export function splitText(text: string, by: string | undefined, most = -1): string[] {
  if (by !== undefined) {
    const parts = text.split(by)
    return most < 0 || parts.length <= most + 1
      ? parts
      : [...parts.slice(0, most), parts.slice(most).join(by)]
  }
  const trimmed = text.trim()
  if (trimmed === '') return []
  const words = trimmed.split(/\s+/)
  if (most < 0 || words.length <= most + 1) return words
  return [...words.slice(0, most), trimmed.replace(new RegExp(`^(?:\\S+\\s+){${most}}`), '')]
}

/** Python's `str.rsplit`: like `splitText`, but the limit counts splits from the end. */
export function splitAtEnd(text: string, by: string | undefined, most = -1): string[] {
  const parts = splitText(text, by)
  if (most < 0 || parts.length <= most + 1) return parts
  const last = parts.slice(parts.length - most)
  if (by !== undefined) return [parts.slice(0, -most || undefined).join(by), ...last]
  return [text.trim().replace(new RegExp(`(?:\\s+\\S+){${most}}$`), ''), ...last]
}
