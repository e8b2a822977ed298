import { basename, dirname, join } from 'node:path'
import { notSentErrorCode, readdirSync } from './disk.js'

/** Whether a name matches a shell glob: `*`, `?`, `[a-z]`, `[!a-z]`. The whole name must match. */
export function matchesGlob(pattern: string, name: string): boolean {
  return globRegExp(pattern).test(name)
}

/** Whether a path matches by rsync's rules: `*` and `?` do not match a slash, `**` does. */
export function matchesPathGlob(pattern: string, path: string): boolean {
  return globRegExp(pattern, '[^/]').test(path)
}

/** Translates a glob as Python's fnmatch does. Every pattern is valid: an unclosed `[` is literal. */
export function globRegExp(pattern: string, anyChar = '.'): RegExp {
  const source = pattern.replace(/\*+|\[(!|(?!!))(.[^\]]*)\]|./gsu, (part, not?: string, set?: string) => {
    if (set !== undefined) return `[${not ? '^' : ''}${members(set)}]`
    if (part.startsWith('*')) return part === '*' ? `${anyChar}*` : '.*'
    return part === '?' ? anyChar : literal(part)
  })
  return new RegExp(`^${source}$`, 'su')
}

const literal = (char: string): string => `\\u{${char.codePointAt(0)!.toString(16)}}`

/** Translates the members of a character class. A reversed range such as `9-0` matches nothing. */
const members = (set: string): string =>
  set.replace(/(.)(?:-(.))?/gsu, (_, from: string, to: string = from) =>
    from.codePointAt(0)! <= to.codePointAt(0)! ? `${literal(from)}-${literal(to)}` : '',
  )

const hasGlob = (text: string): boolean => /[*?[]/.test(text)

/**
 * Expands wildcards in any part of a path on the controller, sorted. A wildcard does not match a leading dot. Parts without
 * a wildcard are not checked for existence.
 */
export function expandGlob(path: string): string[] {
  if (!hasGlob(path)) return [path]
  return expandGlob(dirname(path)).flatMap((folder) => globIn(folder, basename(path)))
}

/** Expands a wildcard pattern within one directory. The directory's name is taken literally. */
export function globIn(folder: string, pattern: string): string[] {
  if (!hasGlob(pattern)) return [join(folder, pattern)]
  const rule = globRegExp(pattern)
  return namesIn(folder)
    .filter((name) => rule.test(name) && (!name.startsWith('.') || pattern.startsWith('.')))
    .sort()
    .map((name) => join(folder, name))
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === notSentErrorCode) throw error
    return []
  }
}
