/**
 * Compiles a regular expression of a file in JavaScript. The syntax is the native one, plus Python's leading `(?i)`,
 * `(?P<name>…)`, `\A` and `\Z`.
 * @param flags any of `m`, `s`, `g` (all matches) and `y` (match at the start)
 * @throws SyntaxError if the expression is invalid
 */
export function expressionOf(text: string, flags = ''): RegExp {
  const [prefix = '', inline = ''] = /^\(\?([aiLmsu]+)\)/.exec(text) ?? []
  const allFlags = [...new Set(flags + inline.replace(/[^ims]/g, ''))].join('')
  const pattern = text
    .slice(prefix.length)
    .replace(/\(\?P</g, '(?<')
    .replace(/\(\?P=(\w+)\)/g, '\\k<$1>')
    .replace(/\\A/g, '(?<![\\s\\S])')
    .replace(/\\Z/g, '(?![\\s\\S])')
    // In Python, `$` also matches before a trailing newline.
    .replace(/(?<!\\)\$$/, allFlags.includes('m') ? '$' : '(?=\\n?(?![\\s\\S]))')
  try {
    return new RegExp(pattern, allFlags)
  } catch (error) {
    throw new SyntaxError(
      `'${text}' is not a regular expression: ${(error as Error).message.replace(/^.*: /, '')}`,
    )
  }
}

/** Expands `\1`, `\g<1>`, `\g<name>`, `\n` and `\t` in a replacement, for files in JavaScript. */
export function expandMatch(template: string, match: RegExpMatchArray): string {
  return template.replace(
    /\\(?:(\d{1,2})|g<(\w+)>|([nt\\]))/g,
    (_, digits?: string, name?: string, char?: string) => {
      if (char !== undefined) return { n: '\n', t: '\t' }[char] ?? '\\'
      const key = digits ?? name!
      return (/^\d+$/.test(key) ? match[Number(key)] : match.groups?.[key]) ?? ''
    },
  )
}
