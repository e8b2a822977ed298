import { toRegex } from '../../expression/jinja/values/regex.js'

/**
 * Compiles a playbook regular expression. The syntax is JavaScript's, plus Python's leading `(?i)`, `(?P<name>…)`, `\A` and `\Z`.
 * @param flags any of `m`, `s`, `g` (all matches) and `y` (match at the start)
 * @throws Error if the expression is invalid
 */
export const expressionOf = (source: string, flags = ''): RegExp => toRegex(source, flags)

const classes: Readonly<Record<string, readonly [within: string, alone: string]>> = {
  d: ['0-9', '[0-9]'],
  D: ['', '[^0-9]'],
  s: ['[:space:]', '[[:space:]]'],
  S: ['', '[^[:space:]]'],
  w: ['[:alnum:]_', '[[:alnum:]_]'],
  W: ['', '[^[:alnum:]_]'],
}

/** Translates a regular expression for `grep -E`, which lacks `\d`, non-capturing groups and lazy quantifiers. */
export function posixExpression(source: string): string {
  let inBrackets = false
  return source.replace(
    /\[\^?\]?|\[:\w+:\]|\]|\\([\s\S])|\(\?(?::|P?<\w+>)|([*+?}])\?/g,
    (found, escaped?: string, quantifier?: string) => {
      if (escaped !== undefined) return classes[escaped]?.[inBrackets ? 0 : 1] || found
      if (inBrackets) {
        if (found === ']') inBrackets = false
        return found
      }
      if (found.startsWith('[')) inBrackets = true
      if (found.startsWith('(?')) return '('
      return quantifier ?? found
    },
  )
}
