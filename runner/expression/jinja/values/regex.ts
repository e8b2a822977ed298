import { controlEscapes } from '../../../syntax/escapes.js'
import { translatePattern } from './regex-syntax.js'
import { toText } from './text.js'
import { fail } from './values.js'

const regexCache = new Map<string, RegExp>()

/** The expressions with alternatives or lazy quantifiers. Only these can prefer an empty match to a longer one. */
const mayPreferEmpty = new WeakSet<RegExp>()

/**
 * Compiles a regular expression of Python.
 * @param flags any of Python's `a`, `i`, `m` and `s`, and JavaScript's `g` and `y`
 * @throws ValueError if the pattern is invalid or not supported
 */
export function toRegex(source: unknown, flags = ''): RegExp {
  const text = toText(source)
  const key = `${flags}/${text}`
  const regex = regexCache.get(key) ?? compile(text, flags)
  if (regexCache.size > 500) regexCache.clear()
  regexCache.set(key, regex)
  regex.lastIndex = 0
  return regex
}

function compile(text: string, flags: string): RegExp {
  try {
    const translated = translatePattern(text, flags)
    // V8 tries negative lookarounds also between the halves of a surrogate pair.
    const source = /\(\?<?!/.test(translated.source) ? `(?=[^]|$)(?:${translated.source})` : translated.source
    const regex = new RegExp(source, translated.flags + flags.replace(/[^gy]/g, ''))
    if (/\||[*+?}]\?/.test(text)) mayPreferEmpty.add(regex)
    return regex
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return fail(`'${text}' is not a regular expression: ${error.message.replace(/^.*: /s, '')}`)
  }
}

/** Python's `finditer`, for an expression with the flag `g`. After an empty match, it tries a longer one at the same place. */
export function findMatches(regex: RegExp, text: string): RegExpExecArray[] {
  const found: RegExpExecArray[] = []
  let nonEmpty: RegExp | undefined
  for (let match = regex.exec(text); match; match = regex.exec(text)) {
    found.push(match)
    if (match[0] !== '') continue
    regex.lastIndex += (text.codePointAt(match.index) ?? 0) > 0xffff ? 2 : 1
    if (!mayPreferEmpty.has(regex)) continue
    nonEmpty ??= new RegExp(`(?=([^]+))(?:${regex.source})(?!\\1)`, regex.flags.replace('g', 'y'))
    nonEmpty.lastIndex = match.index
    const longer = nonEmpty.exec(text)
    if (!longer) continue
    longer.splice(1, 1)
    found.push(longer)
    regex.lastIndex = nonEmpty.lastIndex
  }
  return found
}

/** Returns the text of a group in a match. */
type Expand = (match: RegExpExecArray) => string | undefined

/** Returns the reader of a group, given its name or number. @throws ValueError if the expression has no such group */
export function groupOf(regex: RegExp, key: string): Expand {
  const { length, groups = {} } = new RegExp(`|${regex.source}`, 'u').exec('')!
  if (/^\d+$/.test(key) && Number(key) < length) return (match) => match[Number(key)]
  return !key.startsWith('$') && Object.hasOwn(groups, key)
    ? (match) => match.groups![key]
    : fail(`the regular expression has no group ${key}`)
}

/** Compiles a replacement of Python's `re.sub`, with `\1`, `\g<name>` and escapes. @throws ValueError if it is invalid */
export function toReplacement(regex: RegExp, template: string): (match: RegExpExecArray) => string {
  const parts = template
    .split(/(\\(?:g<[^>]*>|[0-3][0-7]{2}|0[0-7]?|\d\d?|.|$))/s)
    .map((part, at): string | Expand => {
      if (at % 2 === 0) return part
      const escaped = part.slice(1)
      if (/^0|^\d{3}/.test(escaped)) return String.fromCharCode(Number.parseInt(escaped, 8))
      if (/^\d|^g</.test(escaped)) return groupOf(regex, escaped.replace(/^g<|>$/g, ''))
      if (escaped === '\\') return escaped
      return (
        controlEscapes[escaped] ??
        (/^[a-z]?$/i.test(escaped) ? fail(`the replacement has the bad escape ${part}`) : part)
      )
    })
  return (match) => parts.map((part) => (typeof part === 'string' ? part : (part(match) ?? ''))).join('')
}

/** Replaces the given matches in their text. */
export function substitute(
  text: string,
  matches: readonly RegExpExecArray[],
  replacement: (match: RegExpExecArray) => string,
): string {
  let end = 0
  const parts = matches.map((match) => {
    const before = text.slice(end, match.index)
    end = match.index + match[0].length
    return before + replacement(match)
  })
  return parts.join('') + text.slice(end)
}
