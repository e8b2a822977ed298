const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
  v: '\v',
  a: '\x07',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
}

/** Returns the value of a string literal. As in Python, an unknown escape keeps its backslash. */
export function unquote(literal: string, hasEscapes: boolean): string {
  const text = literal.slice(1, -1)
  if (!text.includes('\\')) return text
  if (!hasEscapes) return text
  return text.replace(
    /\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-7]{1,3}|[\s\S])/g,
    (written, code: string) => {
      if (/^[xuU]./.test(code)) return String.fromCodePoint(Number.parseInt(code.slice(1), 16))
      if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8))
      return Object.hasOwn(escapes, code) ? escapes[code]! : written
    },
  )
}
