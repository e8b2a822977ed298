import { encodings, piecesOf } from './forms.js'
import { createMatcher, minSecretLength } from './matcher.js'
import { partsOfOutput } from './output-parts.js'
import { Secret } from './secret.js'

/** Masks known secret values in all output. */
export interface Redactor {
  /** Registers a secret to mask in all its encodings. It can be a string, a number, or data that contains them. */
  add(value: unknown): void
  /** Registers a task's secret output, and the parts of it that later tasks might extract. */
  addOutput(value: unknown): void
  text(text: string): string
  /** Redacts every string and number in plain data. Returns the same object if nothing is masked, otherwise a copy. */
  clean(value: unknown): unknown
}

const mask = '***'

/** The size limit, in characters, of the cache of texts that contain no secret. */
const maxCachedChars = 4 * 1024 * 1024

/** Common words that are never masked as output, because that would also hide them in the output of other tasks. */
const commonWords = ['true', 'false', 'none', 'null', 'changed', 'unchanged', 'active', 'inactive', 'running']

/** @param names the host and group names, which are not treated as secret when a task prints them */
export function createRedactor(names: Iterable<string> = []): Redactor {
  const matcher = createMatcher()
  const known = new Set<string>()
  /** The secrets and their lines, in the order of their arrival, and how many of them the matcher has in each encoding. */
  const pieces: string[] = []
  const knownPieces = new Set<string>()
  const encoded = encodings.map(() => 0)
  /** The cache of texts that contain no known secret. The same field names and results are checked repeatedly. */
  const secretFreeTexts = new Set<string>()
  let cachedChars = 0
  const neverRedacted = new Set([...commonWords, ...names])

  const clearCache = (): void => {
    if (secretFreeTexts.size > 0) secretFreeTexts.clear()
    cachedChars = 0
  }

  const addText = (text: string): void => {
    if (text.length < minSecretLength || known.has(text)) return
    known.add(text)
    clearCache()
    for (const piece of text.includes('\n') ? piecesOf(text) : [text])
      if (knownPieces.size < knownPieces.add(piece).size) pieces.push(piece)
  }

  /** A hidden output has many lines, so an encoding is computed only when a text may contain it. */
  const encodeFor = (input: string): void => {
    encodings.forEach(({ sign, formsOf }, kind) => {
      if (encoded[kind] === pieces.length || !sign.test(input)) return
      for (let at = encoded[kind]!; at < pieces.length; at++)
        for (const form of formsOf(pieces[at]!)) matcher.add(form, at * encodings.length + kind)
      encoded[kind] = pieces.length
    })
  }

  const add = (value: unknown): void => {
    for (const text of textsOf(value)) addText(text)
  }

  const addOutput = (value: unknown): void => {
    for (const text of textsOf(value))
      for (const part of [text, ...partsOfOutput(text)]) if (!neverRedacted.has(part)) addText(part)
  }

  const text = (input: string): string => {
    if (known.size === 0 || secretFreeTexts.has(input)) return input
    encodeFor(input)
    const shown = matcher.replace(input, mask)
    if (shown !== input) return shown
    cachedChars += input.length
    if (cachedChars > maxCachedChars) clearCache()
    secretFreeTexts.add(input)
    return input
  }

  const clean = (value: unknown): unknown => {
    if (typeof value === 'string') return text(value)
    if (typeof value === 'number' || value instanceof Number)
      return known.has(`${Number(value)}`) ? mask : value
    if (value instanceof Secret) return mask
    if (Buffer.isBuffer(value)) return text(value.toString('utf8'))
    if (value === null || typeof value !== 'object') return value
    return Array.isArray(value) ? cleanArray(value) : cleanObject(value as Record<string, unknown>)
  }

  // There are thousands of events and few contain a secret, so copy data only if it changes.
  const cleanArray = (list: readonly unknown[]): readonly unknown[] => {
    const cleaned = list.map(clean)
    return cleaned.some((item, index) => item !== list[index]) ? cleaned : list
  }

  const cleanObject = (object: Record<string, unknown>): Record<string, unknown> => {
    let cleaned: [string, unknown][] | undefined
    const keys = Object.keys(object)
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index]!
      const value = object[key]
      const name = text(key)
      const inner = clean(value)
      if (!cleaned && (name !== key || inner !== value))
        cleaned = keys.slice(0, index).map((before) => [before, object[before]])
      cleaned?.push([name, inner])
    }
    return cleaned ? Object.fromEntries(cleaned) : object
  }

  return { add, addOutput, text, clean }
}

/** Collects the strings and numbers in a value, with surrounding whitespace trimmed. */
export function textsOf(value: unknown): string[] {
  if (Buffer.isBuffer(value)) return [value.toString('utf8').trim()]
  if (value instanceof Secret) return [value.reveal().trim()]
  if (typeof value === 'string' || typeof value === 'number') return [String(value).trim()]
  if (value instanceof Number) return [`${Number(value)}`]
  return value !== null && typeof value === 'object' ? Object.values(value).flatMap(textsOf) : []
}
