import { isIPv6 } from 'node:net'
import { expandRanges, type RangeCount, RangeSyntaxError } from './ranges.js'

/** A parsed host entry of an inventory. */
export interface HostKey {
  readonly names: readonly string[]
  /** The port from `host:port`. */
  readonly port?: number | undefined
}

/**
 * Parses a host entry: a name or a range, optionally with `:port`. An IPv6 address needs brackets if it has a port.
 * @throws RangeSyntaxError if the entry is invalid
 */
export function readHostKey(key: string, count?: RangeCount): HostKey {
  const { pattern, port } = splitPort(key)
  const names = isIPv6Address(pattern) ? [pattern] : expandRanges(pattern, count)
  for (const name of names) {
    const problem = nameProblem(name)
    if (problem) throw new RangeSyntaxError(problem)
  }
  return { names, port }
}

/** Whether the key is an IPv6 address. Tests for a colon first, because the first `isIPv6` call takes milliseconds. */
export const isIPv6Address = (key: string): boolean => key.includes(':') && isIPv6(key)

function splitPort(key: string): { pattern: string; port?: number } {
  if (!key.includes(':') || isIPv6Address(key)) return { pattern: key }
  const bracketed = /^\[([0-9a-fA-F:.]+)\](?::(.*))?$/.exec(key)
  if (bracketed && isIPv6Address(bracketed[1]!))
    return { pattern: bracketed[1]!, ...(bracketed[2] === undefined ? {} : { port: readPort(bracketed[2]) }) }
  const withPort = /^((?:[^:[\]]|\[[^[\]]*\])*):([^[\]]*)$/.exec(key)
  return withPort ? { pattern: withPort[1]!, port: readPort(withPort[2]!) } : { pattern: key }
}

function readPort(text: string): number {
  const port = /^[0-9]{1,5}$/.test(text) ? Number(text) : 0
  if (port >= 1 && port <= 65_535) return port
  throw new RangeSyntaxError(`${JSON.stringify(text)} is not a port (1 to 65535)`)
}

/**
 * Validates a host or group name, and returns the problem if there is one. A name must be usable as a term in a pattern,
 * and must not escape its directory when it is used as a file name.
 */
export function nameProblem(name: string): string | undefined {
  if (name === '') return 'the name is empty'
  if (name === '.' || name === '..') return 'the names . and .. are directories'
  if (/[\s/\\,*?"'`$;|<>(){}]|\p{Cc}/u.test(name))
    return `${JSON.stringify(name)} has a character that names cannot have`
  if (/^[-!&~@]/.test(name)) return `a name cannot begin with ${name[0]}`
  return undefined
}
