import { InputError } from '../errors.js'
import { exitCodes } from '../exit-codes.js'

/**
 * Replaces each `@file` term in `--limit` with the patterns in that file, one per line, such as a list of hosts to retry.
 * An empty file is an error, because a run that was meant to be limited must not run on all hosts.
 * @param read returns the text of a file, or undefined if it cannot be read
 * @throws InputError for a file that cannot be read or is empty
 */
export function expandLimit(limit: string, read: (path: string) => string | undefined): string {
  if (!limit.includes('@')) return limit
  return limit
    .split(',')
    .map((term) => term.trim())
    .map((term) => (term.startsWith('@') ? patternsOf(term.slice(1), read) : term))
    .join(',')
}

function patternsOf(path: string, read: (path: string) => string | undefined): string {
  const text = read(path)
  if (text === undefined)
    throw new InputError([{ code: 'missing-file', message: `--limit: the file ${path} cannot be read` }])
  const patterns = text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  if (patterns.length > 0) return patterns.join(',')
  const hint = 'no hosts are left to retry'
  throw new InputError(
    [{ code: 'pattern', message: `--limit: the file ${path} names no host`, hint }],
    exitCodes.noHosts,
  )
}
