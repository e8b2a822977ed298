import { isUtf8 } from 'node:buffer'
import { isDeepStrictEqual } from 'node:util'
import { jsonForYaml, parseYamlStream, placeIn, toYaml } from 'tsplay/kit'
import { scalarsOf, type Values } from '../chart/values.js'
import { disputedParts, scalarProblem } from './disputed-yaml.js'
import { helmScalar, knownTags, mergeDocuments, scalarOf, valuesDocuments } from './scalars.js'

const taggedTypes: Readonly<Record<string, (value: unknown, text: string) => boolean>> = {
  int: (value, text) => ['number', 'bigint'].includes(typeof value) && !/^[^x]*[.e]/i.test(text),
  float: (value) => ['number', 'bigint'].includes(typeof value),
  bool: (value) => typeof value === 'boolean',
  null: (value) => value === null,
  timestamp: () => false,
  binary(_value, text) {
    const bytes = Buffer.from(text, 'base64')
    return isUtf8(bytes) && bytes.toString('base64') === text.replaceAll('\n', '')
  },
}

/** Whether Helm gives a key the name that JavaScript does. It writes a float with 32 bits. */
function isPlainKey(value: unknown, text: string): boolean {
  if (typeof value === 'bigint') return value < 2n ** 63n
  if (typeof value !== 'number') return value !== null
  if (/^-?[1-9]\d{0,15}$/.test(text) || Object.is(value, 0)) return true
  return Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6 && Number(value.toPrecision(6)) === value
}

function checkedScalar(text: string, tag: string | undefined, isKey: boolean): unknown {
  const value = scalarOf(text, tag)
  const type = tag?.split(':').at(-1) ?? ''
  if (taggedTypes[type]?.(value, text) === false)
    throw new Error(`Helm cannot keep this value as !!${type}: remove the tag`)
  if (!tag && /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/.test(text))
    throw new Error('Helm has no such number: quote it')
  if (isKey && !isPlainKey(value, text)) throw new Error('Helm refuses or alters this key: quote it')
  return helmScalar(text, tag, isKey)
}

/** Parses values that reach Helm only through tsplay. They mean what they mean to Helm 4. @throws Error with the line */
export function parseValuesFile(name: string, given: string): Values {
  // Helm reads line by line, and ends each with LF.
  const text = given.replaceAll('\r\n', '\n').replace(/(?<!\n)$/, '\n')
  for (const [part, problem] of disputedParts) {
    const offset = text.search(part)
    if (offset >= 0) throw new Error(`${placeIn(name, text, offset)}: ${problem}`)
  }
  return mergeDocuments(
    parseYamlStream(name, text, checkedScalar, {
      tags: knownTags,
      problemOf: (scalar) => scalarProblem(text, scalar),
    }),
  )
}

/** Helm 3 needs the final line break of a last block value. Other text gets none, because a new text upgrades the release. */
const withBlockEnd = (text: string, values: unknown): string =>
  !text.endsWith('\n') && scalarsOf(values).at(-1)?.endsWith('\n') ? `${text}\n` : text

function isReadAs(text: string, values: unknown): boolean {
  try {
    return isDeepStrictEqual(parseValuesFile('values', text), values)
  } catch {
    return false
  }
}

/** Returns values as text that Helm 3 and 4 read alike. It is JSON if they would misread the YAML, as they do the text `0o644`. */
export function valuesText(values: unknown): string {
  if (typeof values === 'string') return ownText(values)
  const json = jsonForYaml(values)
  const yaml = withBlockEnd(toYaml(values), values)
  return isReadAs(yaml, JSON.parse(json)) ? yaml : json
}

/** Keeps the user's text, unless it has several documents: Helm 3 reads only the first. */
function ownText(text: string): string {
  try {
    const documents = valuesDocuments('values', text)
    const values = mergeDocuments(documents)
    return documents.slice(1).some(({ value }) => value) ? valuesText(values) : withBlockEnd(text, values)
  } catch {
    // The check of the inventory reports it, or Helm does.
    return text
  }
}
