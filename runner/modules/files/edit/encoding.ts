import { ModuleFailure } from '../../kit/module.js'
import { name } from '../../kit/schema.js'
import { encodeText } from '../lib/text-bytes.js'

type Encoder = (text: string) => Buffer

const utf16: Encoder = (text) => Buffer.from(text, 'utf16le')

/** By Python's names without `-` and `_`. */
const unicode: ReadonlyMap<string, Encoder> = new Map<string, Encoder>([
  ['utf8', encodeText],
  ['utf8sig', (text) => encodeText(`\ufeff${text}`)],
  ['utf16', (text) => utf16(`\ufeff${text}`)],
  ['utf16le', utf16],
  ['utf16be', (text) => utf16(text).swap16()],
])

const bare = (encoding: string): string => encoding.toLowerCase().replace(/[-_]/g, '')

/** Python's name of an encoding as `TextDecoder` knows it. */
const labelOf = (encoding: string): string =>
  encoding
    .toLowerCase()
    .replaceAll('_', '-')
    .replace(/^utf-?16-/, 'utf-16')
    .replace(/^latin-/, 'latin')

/** @throws TypeError for bytes that are no text in this encoding */
export const decodeAs = (bytes: Buffer, encoding: string): string =>
  new TextDecoder(labelOf(encoding), { fatal: true }).decode(bytes)

export function isDecodable(encoding: string): boolean {
  try {
    return decodeAs(Buffer.alloc(0), encoding) === ''
  } catch {
    return false
  }
}

/** The character of each byte; undefined if the encoding is unknown or has longer characters. */
function charactersOf(encoding: string): string | undefined {
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
  // To `TextDecoder` these are names of windows-1252.
  if (/^(?:us)?ascii$/.test(bare(encoding))) return bytes.toString('latin1', 0, 128)
  if (/^(?:latin1|iso88591)$/.test(bare(encoding))) return bytes.toString('latin1')
  if (!/^(?:windows125\d|cp125\d|cp866|iso8859\d+|latin\d|koi8[ru])$/.test(bare(encoding))) return undefined
  try {
    return new TextDecoder(labelOf(encoding)).decode(bytes, { stream: true })
  } catch {
    return undefined
  }
}

export const encodingArg = name
  .refine(
    (v) => unicode.has(bare(v)) || charactersOf(v) !== undefined,
    'is not UTF-8, UTF-16 or a known encoding of single bytes',
  )
  .default('utf-8')
  .describe('Encoding of the file: UTF-8, UTF-16, or one of single bytes such as `windows-1252`.')

/** @throws ModuleFailure for a character that the encoding lacks */
export function encodeAs(text: string, encoding: string): Buffer {
  const encoder = unicode.get(bare(encoding))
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
