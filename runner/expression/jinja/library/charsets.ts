import { fail } from '../values/values.js'

/** Maps Python's encoding names, without `-` and `_`, to Node's. */
const charsets: ReadonlyMap<string, BufferEncoding> = new Map([
  ['utf8', 'utf8'],
  ['utf16le', 'utf16le'],
  ['latin1', 'latin1'],
  ['iso88591', 'latin1'],
  ['ascii', 'ascii'],
])

const charset = (name: string): BufferEncoding =>
  charsets.get(name.toLowerCase().replace(/[-_]/g, '')) ??
  fail(`the encoding '${name}' is not supported: use utf-8, utf-16-le, latin-1 or ascii`)

/** @throws ValueError if a character would be lost */
export function encode(text: string, name: string): Buffer {
  const bytes = Buffer.from(text, charset(name))
  return bytes.toString(charset(name)) === text
    ? bytes
    : fail(`the text has characters that the encoding ${name} lacks`)
}

/** @throws ValueError if a byte would be lost */
export function decode(bytes: Buffer, name: string): string {
  const text = bytes.toString(charset(name))
  return Buffer.from(text, charset(name)).equals(bytes)
    ? text
    : fail(`the data is not text in the encoding ${name}`)
}
