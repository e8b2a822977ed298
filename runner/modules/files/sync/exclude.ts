import { matchesPathGlob } from '../../../glob.js'

/** Returns the patterns of `--exclude=PATTERN` options, or undefined if the list contains any other option. */
export function excludesOf(options: readonly string[]): readonly string[] | undefined {
  const patterns = options.map((option) => /^--exclude=(.+)$/s.exec(option)?.[1])
  return patterns.every((pattern) => pattern !== undefined) ? patterns : undefined
}

/**
 * Returns whether a path or one of its ancestors is excluded, following rsync's rules. A leading slash anchors a pattern at the
 * root, and a trailing slash matches only directories. A pattern with an inner slash matches the end of the path, and any other
 * pattern matches the base name.
 */
export function isExcluded(path: string, isFolder: boolean, patterns: readonly string[]): boolean {
  const parts = path.split('/')
  return parts.some((_, at) => {
    const prefix = parts.slice(0, at + 1).join('/')
    return patterns.some((pattern) => matches(pattern, prefix, isFolder || at < parts.length - 1))
  })
}

function matches(pattern: string, path: string, isFolder: boolean): boolean {
  if (pattern.endsWith('/') && !isFolder) return false
  const plain = pattern.replace(/\/+$/, '')
  if (plain.startsWith('/')) return matchesPathGlob(plain.slice(1), path)
  if (!plain.includes('/') && !plain.includes('**')) return matchesPathGlob(plain, path.split('/').at(-1)!)
  const parts = path.split('/')
  return parts.some((_, at) => matchesPathGlob(plain, parts.slice(at).join('/')))
}
