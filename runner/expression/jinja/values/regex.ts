import { toText } from './text.js'
import { fail } from './values.js'

const regexCache = new Map<string, RegExp>()

/**
 * Translates a Python regular expression to JavaScript.
 * @param flags any of `i`, `m`, `s`, and JavaScript's `g` and `y`
 * @throws ValueError if the pattern is invalid
 */
export function toRegex(source: unknown, flags = ''): RegExp {
  const text = toText(source)
  const key = `${flags}/${text}`
  const cached = regexCache.get(key)
  if (cached) {
    cached.lastIndex = 0
    return cached
  }
  const compiled = translate(text, flags)
  if (regexCache.size > 500) regexCache.clear()
  regexCache.set(key, compiled)
  return compiled
}

function translate(text: string, flags: string): RegExp {
  let allFlags = flags
  const pattern = text
    .replace(/^\(\?([aiLmsux]+)\)/, (_, inlineFlags: string) => {
      if (inlineFlags.includes('x')) fail('the flag (?x) of regular expressions is not supported')
      allFlags += inlineFlags.replace(/[^ims]/g, '')
      return ''
    })
    .replace(/\(\?P</g, '(?<')
    .replace(/\(\?P=(\w+)\)/g, '\\k<$1>')
    .replace(/\\A/g, '(?<![\\s\\S])')
    .replace(/\\Z/g, '(?![\\s\\S])')
    // In Python, `$` also matches before a trailing newline.
    .replace(/(?<!\\)\$$/, allFlags.includes('m') ? '$' : '(?=\\n?(?![\\s\\S]))')
  try {
    return new RegExp(pattern, [...new Set(allFlags)].join(''))
  } catch (error) {
    return fail(`'${text}' is not a regular expression: ${(error as Error).message.replace(/^.*: /, '')}`)
  }
}

/** Translates a Python replacement string (`\1`, `\g<name>`) to JavaScript. */
export function toReplacement(text: string): string {
  return text.replace(
    /\$|\\(?:g<(\w+)>|(\d{1,2})|([\s\S]))/g,
    (matched, name?: string, digits?: string, char?: string) => {
      if (matched === '$') return '$$'
      if (name === '0') return '$&'
      if (name !== undefined) return /^\d+$/.test(name) ? `$${name}` : `$<${name}>`
      if (digits !== undefined) return `$${digits}`
      return { n: '\n', t: '\t', r: '\r', '\\': '\\' }[char!] ?? matched
    },
  )
}
