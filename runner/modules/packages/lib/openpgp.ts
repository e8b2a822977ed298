import { createHash } from 'node:crypto'
import { ModuleFailure } from '../../kit/module.js'

/** The fingerprints of an OpenPGP public key (RFC 4880, RFC 9580). */
export interface OpenPgpKey {
  /** The fingerprint in uppercase hex: 40 digits for version 4 keys, and 64 for newer ones. */
  readonly fingerprint: string
  /** The fingerprints of the subkeys. */
  readonly subkeys: readonly string[]
}

const block = /-----BEGIN PGP PUBLIC KEY BLOCK-----(.*?)-----END PGP PUBLIC KEY BLOCK-----/gs

/**
 * Parses the keys in armored text, which may contain several blocks.
 * @throws ModuleFailure if the text contains no complete key
 */
export function readKeys(text: string, source: string): OpenPgpKey[] {
  const keys = [...text.matchAll(block)].flatMap(([, armored = '']) => keysOf(dearmor(armored), source))
  if (keys.length === 0)
    throw new ModuleFailure(`${source} has no armored OpenPGP key`, {}, 'export it with gpg --armor --export')
  return keys
}

/** Decodes an armored block, skipping its headers and its trailing checksum. */
function dearmor(armored: string): Buffer {
  const lines = armored.split(/\r?\n/).map((line) => line.trim())
  const start = lines.indexOf('', 1)
  const body = lines.slice(Math.max(start, 0)).filter((line) => !line.startsWith('='))
  return Buffer.from(body.join(''), 'base64')
}

const publicKey = 6
const publicSubkey = 14

const keysOf = (bytes: Buffer, source: string): OpenPgpKey[] =>
  splitKeyring(bytes, source).map(({ fingerprint, subkeys }) => ({ fingerprint, subkeys }))

/** A key together with the bytes of all its packets. */
export interface KeyringPart extends OpenPgpKey {
  readonly bytes: Buffer
}

/** Splits a binary keyring into keys. @throws ModuleFailure if the keyring is truncated */
export function splitKeyring(bytes: Buffer, source: string): KeyringPart[] {
  const keys: { fingerprint: string; subkeys: string[]; from: number }[] = []
  for (const { tag, body, from } of packets(bytes, source)) {
    if (tag === publicKey) keys.push({ fingerprint: fingerprintOf(body), subkeys: [], from })
    else if (tag === publicSubkey) keys.at(-1)?.subkeys.push(fingerprintOf(body))
  }
  return keys.map(({ from, ...key }, at) => ({ ...key, bytes: bytes.subarray(from, keys[at + 1]?.from) }))
}

/** Returns a keyring in binary form, decoding it if it is armored. */
export function keyringBytes(content: Buffer): Buffer {
  if ((content[0] ?? 0) >= 0x80) return content
  const blocks = [...content.toString('utf8').matchAll(block)]
  return Buffer.concat(blocks.map(([, armored = '']) => dearmor(armored)))
}

/** Hashes a prefix byte, the length and the key. Version 4 uses SHA-1 and a 2-byte length; newer ones use SHA-256 and 4 bytes. */
function fingerprintOf(body: Buffer): string {
  if (body[0] === 4) {
    const head = Buffer.from([0x99, body.length >> 8, body.length & 0xff])
    return createHash('sha1').update(head).update(body).digest('hex').toUpperCase()
  }
  const head = Buffer.alloc(5)
  head[0] = body[0] === 5 ? 0x9a : 0x9b
  head.writeUInt32BE(body.length, 1)
  return createHash('sha256').update(head).update(body).digest('hex').toUpperCase()
}

function* packets(bytes: Buffer, source: string): Generator<{ tag: number; body: Buffer; from: number }> {
  let at = 0
  while (at < bytes.length) {
    const head = bytes[at]!
    const isNewFormat = (head & 0x40) !== 0
    const { from, length } = isNewFormat
      ? readNewFormatLength(bytes, at + 1)
      : readOldFormatLength(bytes, at + 1, head & 3)
    if ((head & 0x80) === 0 || !(from + length <= bytes.length))
      throw new ModuleFailure(`${source} has an incomplete OpenPGP key`)
    const body = bytes.subarray(from, from + length)
    yield { tag: isNewFormat ? head & 0x3f : (head >> 2) & 0xf, body, from: at }
    at = from + length
  }
}

/** Reads a big-endian integer, or returns NaN if the input is truncated. */
const readUInt = (bytes: Buffer, at: number, size: number) =>
  at + size <= bytes.length ? bytes.readUIntBE(at, size) : Number.NaN

function readNewFormatLength(bytes: Buffer, at: number): { from: number; length: number } {
  const first = readUInt(bytes, at, 1)
  if (first < 192) return { from: at + 1, length: first }
  if (first < 224) return { from: at + 2, length: ((first - 192) << 8) + readUInt(bytes, at + 1, 1) + 192 }
  return { from: at + 5, length: first === 255 ? readUInt(bytes, at + 1, 4) : Number.NaN }
}

function readOldFormatLength(bytes: Buffer, at: number, kind: number): { from: number; length: number } {
  if (kind === 3) return { from: at, length: bytes.length - at }
  const size = [1, 2, 4][kind]!
  return { from: at + size, length: readUInt(bytes, at, size) }
}
