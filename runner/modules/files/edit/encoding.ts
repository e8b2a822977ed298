import { ModuleFailure } from '../../kit/module.js'
import { name } from '../../kit/schema.js'
import { encodeText } from '../lib/text-bytes.js'

type Encoder = (text: string) => Buffer

const utf16: Encoder = (text) => Buffer.from(text, 'utf16le')

/** The Unicode encoders, keyed by Python's encoding name without `-` and `_`. */
const unicode: ReadonlyMap<string, Encoder> = new Map<string, Encoder>([
  ['utf8', encodeText],
  ['utf8sig', (text) => encodeText(`\ufeff${text}`)],
  ['utf16', (text) => utf16(`\ufeff${text}`)],
  ['utf16le', utf16],
  ['utf16be', (text) => utf16(text).swap16()],
])

const normalizeName = (encoding: string): string => encoding.toLowerCase().replace(/[-_]/g, '')

/** Converts a Python encoding name to a `TextDecoder` label. */
const labelOf = (encoding: string): string =>
  encoding
    .toLowerCase()
    .replaceAll('_', '-')
    .replace(/^utf-?16-/, 'utf-16')
    .replace(/^latin-/, 'latin')

/** @throws TypeError if the bytes are not valid in this encoding */
export const decodeAs = (bytes: Buffer, encoding: string): string =>
  new TextDecoder(labelOf(encoding), { fatal: true }).decode(bytes)

export function isDecodable(encoding: string): boolean {
  try {
    return decodeAs(Buffer.alloc(0), encoding) === ''
  } catch {
    return false
  }
}

/** Returns the character for each byte value, or undefined for an unknown or multi-byte encoding. */
function charactersOf(encoding: string): string | undefined {
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
  // `TextDecoder` would treat ASCII and Latin-1 as windows-1252.
  if (/^(?:us)?ascii$/.test(normalizeName(encoding))) return bytes.toString('latin1', 0, 128)
  if (/^(?:latin1|iso88591)$/.test(normalizeName(encoding))) return bytes.toString('latin1')
  if (!/^(?:windows125\d|cp125\d|cp866|iso8859\d+|latin\d|koi8[ru])$/.test(normalizeName(encoding)))
    return undefined
  try {
    return new TextDecoder(labelOf(encoding)).decode(bytes, { stream: true })
  } catch {
    return undefined
  }
}

export const encodingArg = name
  .refine(
    (v) => unicode.has(normalizeName(v)) || charactersOf(v) !== undefined,
    'is not UTF-8, UTF-16 or a known encoding of single bytes',
  )
  .default('utf-8')
  .describe('Encoding of the file: UTF-8, UTF-16, or one of single bytes such as `windows-1252`.')

/** @throws ModuleFailure if the encoding cannot represent a character */
export function encodeAs(text: string, encoding: string): Buffer {
  const encoder = unicode.get(normalizeName(encoding))
  if (encoder) return encoder(text)
  const characters = charactersOf(encoding) ?? ''
  return Buffer.from(
    [...text].map((character) => {
      const byte = character === '\ufffd' ? -1 : characters.indexOf(character)
      if (byte < 0) throw new ModuleFailure(`the text has a character that ${encoding} lacks`)
      return byte
    }),
  )
}
