import { EvaluationError, type Scope } from '../expression/index.js'
import { Secret } from '../secrets/secret.js'

/** Returns the first of these variables that has a non-empty value. Most connection variables have aliases. */
function read(scope: Scope, names: readonly string[]): { name: string; value: unknown } | undefined {
  for (const name of names) {
    const value = scope.lookup(name)?.value
    if (value !== undefined && value !== null && value !== '') return { name, value }
  }
  return undefined
}

/** Reads a string variable, converting numbers. @throws EvaluationError for any other type */
export function readText(scope: Scope, ...names: string[]): string | undefined {
  const found = read(scope, names)
  if (!found) return undefined
  if (typeof found.value === 'string') return found.value
  if (typeof found.value === 'number') return String(found.value)
  throw new EvaluationError(`${found.name} must be text`)
}

/** Reads a password variable. @throws EvaluationError if it is not a string or an integer */
export function readSecret(scope: Scope, ...names: string[]): Secret | undefined {
  const found = read(scope, names)
  if (!found) return undefined
  if (found.value instanceof Secret) return found.value
  if (typeof found.value === 'string') return new Secret(found.value)
  // YAML and INI parse an all-digit password as a number.
  if (Number.isSafeInteger(found.value)) return new Secret(String(found.value))
  throw new EvaluationError(`${found.name} must be text`, undefined, 'quote it')
}

const booleanWords: ReadonlyMap<string, boolean> = new Map([
  ...['yes', 'true', 'on', '1'].map((word) => [word, true] as const),
  ...['no', 'false', 'off', '0'].map((word) => [word, false] as const),
])

/** Reads a boolean variable. Accepts strings such as `yes`, since `-e name=value` yields strings. @throws EvaluationError */
export function readBoolean(scope: Scope, ...names: string[]): boolean | undefined {
  const found = read(scope, names)
  if (!found) return undefined
  if (typeof found.value === 'boolean') return found.value
  const value = booleanWords.get(String(found.value).toLowerCase())
  if (value !== undefined) return value
  throw new EvaluationError(`${found.name} must be true or false`)
}

/** Parses a port from a number or a string. @throws EvaluationError */
export function toPort(value: unknown, what: string): number {
  const port = typeof value === 'string' && /^[0-9]+$/.test(value) ? Number(value) : value
  if (typeof port === 'number' && Number.isInteger(port) && port >= 1 && port <= 65_535) return port
  throw new EvaluationError(`${what}: ${JSON.stringify(value)} is not a port (1 to 65535)`)
}
