/** Shorter lines and fields are not masked, because any other output could contain them too. */
const minPartLength = 8
/** Matches long words. One that mixes letters and digits, as in `your token is …`, is treated as a secret. */
const credential = /[A-Za-z0-9_.~+/=-]{16,}/g

/**
 * Returns the parts of a secret output that a later task might extract: its lines, its JSON fields, and words that look like
 * tokens.
 */
export function partsOfOutput(output: string): string[] {
  const lines = output.split(/\r?\n/).map((line) => line.trim())
  const parts = lines.length > 1 ? lines.filter((line) => line.length >= minPartLength) : []
  const words = (output.match(credential) ?? []).filter(
    (word) => /\d/.test(word) && /[A-Za-z]/.test(word) && !word.startsWith('/'),
  )
  return [...parts, ...words, ...fieldsOf(output)]
}

/** Returns the strings and numbers in a JSON document, or an empty list if the output is not JSON. */
function fieldsOf(output: string): string[] {
  if (!/^\s*[[{]/.test(output)) return []
  try {
    return leavesOf(JSON.parse(output))
  } catch {
    return []
  }
}

function leavesOf(value: unknown): string[] {
  if (value !== null && typeof value === 'object') return Object.values(value).flatMap(leavesOf)
  const text = String(value)
  return text.length >= minPartLength ? [text] : []
}
