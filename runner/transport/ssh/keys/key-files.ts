import { createPrivateKey, type KeyObject, sign } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { sharedCalls } from '../../shared-calls.js'
import { isPkcs8, openPkcs8, publicBlobOf } from './pkcs8.js'
import { mpint, sshString, wireReader } from './wire.js'

/** A key parsed by ssh2. */
export interface ParsedKey {
  isPrivateKey(): boolean
  getPublicSSH(): Buffer
  getPrivatePEM(): string
}

/** ssh2's key parser. It is injected so that this module does not import ssh2. */
export type ParseKey = (data: Buffer, passphrase?: string) => ParsedKey | ParsedKey[] | Error

/** The parsed content of a key file. For an encrypted key, `blob` is the public key if it is available. */
export type KeyFile =
  | { readonly kind: 'private'; readonly blob: Buffer; readonly key: KeyObject }
  | { readonly kind: 'encrypted'; readonly blob: Buffer | undefined; readonly data: Buffer }
  | { readonly kind: 'public'; readonly blob: Buffer }
  | { readonly kind: 'bad'; readonly problem: string }

/** Reads a key file. Never throws: errors are returned as `bad`, and reported only if the login fails. */
export type ReadKeyFile = (file: string) => Promise<KeyFile>

/** Creates a caching key reader. Most hosts use the same few keys, so a file is parsed again only if its content changes. */
export function keyFileReader(parseKey: ParseKey): ReadKeyFile {
  const parsed = new Map<string, { readonly data: Buffer; readonly key: Promise<KeyFile> }>()
  return (file) =>
    readKeyFile(file, (data) => {
      const known = parsed.get(file)
      if (known?.data.equals(data)) return known.key
      const key = parseKeyFile(file, data, parseKey)
      parsed.set(file, { data, key })
      return key
    })
}

const shareRead = sharedCalls<Buffer>()

/** Reads a file once for all concurrent connections, which usually need the same files. */
const readShared = (file: string): Promise<Buffer> => shareRead(file, () => readFile(file))

async function readKeyFile(file: string, parse: (data: Buffer) => Promise<KeyFile>): Promise<KeyFile> {
  let data: Buffer
  try {
    data = await readShared(file)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    const missing = code === 'ENOENT' || code === 'ENOTDIR'
    // As in ssh, fall back to the .pub file, because the private key may exist only in an agent.
    const blob = missing ? await readPublicBlob(`${file}.pub`) : undefined
    if (blob) return { kind: 'public', blob }
    return {
      kind: 'bad',
      problem: missing ? `there is no key file ${file}` : `the key file ${file} cannot be read (${code})`,
    }
  }
  return parse(data)
}

async function parseKeyFile(file: string, data: Buffer, parseKey: ParseKey): Promise<KeyFile> {
  const publicKeyBlob = publicBlob(data)
  if (publicKeyBlob) return { kind: 'public', blob: publicKeyBlob }
  if (isPkcs8(data)) return readPkcs8(file, data)
  const parsed = first(parseKey(data))
  if (parsed instanceof Error && /passphrase|encrypted/i.test(parsed.message))
    return { kind: 'encrypted', blob: openSshBlob(data) ?? (await readPublicBlob(`${file}.pub`)), data }
  if (!parsed || parsed instanceof Error || !parsed.isPrivateKey()) return invalidKeyFile(file)
  return { kind: 'private', blob: parsed.getPublicSSH(), key: createPrivateKey(parsed.getPrivatePEM()) }
}

/** @returns undefined if the passphrase is wrong */
export function decryptKey(data: Buffer, passphrase: string, parseKey: ParseKey): KeyObject | undefined {
  if (isPkcs8(data)) return openPkcs8(data, passphrase)
  const parsed = first(parseKey(data, passphrase))
  return !parsed || parsed instanceof Error ? undefined : createPrivateKey(parsed.getPrivatePEM())
}

async function readPkcs8(file: string, data: Buffer): Promise<KeyFile> {
  if (data.includes('ENCRYPTED'))
    return { kind: 'encrypted', blob: await readPublicBlob(`${file}.pub`), data }
  const key = openPkcs8(data)
  const blob = key && publicBlobOf(key)
  return blob ? { kind: 'private', blob, key } : invalidKeyFile(file)
}

function invalidKeyFile(file: string): KeyFile {
  return { kind: 'bad', problem: `the key file ${file} is not a private key, or has an unsupported format` }
}

/** Reads the key or certificate blob from a `.pub` file. Returns undefined if the file is missing or invalid. */
export async function readPublicBlob(file: string): Promise<Buffer | undefined> {
  const data = await readShared(file).catch(() => undefined)
  return data && publicBlob(data)
}

function first(parsed: ReturnType<ParseKey>): ParsedKey | Error | undefined {
  return Array.isArray(parsed) ? parsed[0] : parsed
}

/** Parses a `type base64 comment` line into a key blob. Returns undefined for any other input. */
export function publicBlob(data: Buffer): Buffer | undefined {
  const [type = '', base64 = ''] = data
    .subarray(0, 64 * 1024)
    .toString('latin1')
    .trim()
    .split(/\s+/)
  if (!/^(?:sk-)?(?:ssh|ecdsa)-[\w@.-]+$/.test(type)) return undefined
  const blob = Buffer.from(base64, 'base64')
  return blob.length > 4 + type.length && blob.toString('latin1', 4, 4 + type.length) === type
    ? blob
    : undefined
}

/** Extracts the public key from an OpenSSH private key file, which stores it unencrypted (PROTOCOL.key). */
function openSshBlob(data: Buffer): Buffer | undefined {
  const [, base64] =
    /-----BEGIN OPENSSH PRIVATE KEY-----([\sA-Za-z0-9+/=]+)-----END/.exec(data.toString('latin1')) ?? []
  if (base64 === undefined) return undefined
  const bytes = Buffer.from(base64, 'base64')
  const magic = 'openssh-key-v1\0'
  if (bytes.toString('latin1', 0, magic.length) !== magic) return undefined
  try {
    const reader = wireReader(bytes, magic.length)
    for (let skipped = 0; skipped < 3; skipped++) reader.string()
    reader.number()
    return Buffer.from(reader.string())
  } catch {
    return undefined
  }
}

/** Signs data and returns the signature in SSH wire format (RFC 4253, 5656, 8332 or 8709). */
export function signWith(key: KeyObject, data: Buffer, algorithm: string): Buffer {
  const { hash, curve } = hashes[algorithm] ?? {}
  if (!curve) return Buffer.concat([sshString(algorithm), sshString(sign(hash ?? null, data, key))])
  const raw = sign(hash, data, { key, dsaEncoding: 'ieee-p1363' })
  const half = raw.length / 2
  const value = Buffer.concat([mpint(raw.subarray(0, half)), mpint(raw.subarray(half))])
  return Buffer.concat([sshString(algorithm), sshString(value)])
}

const hashes: Readonly<Record<string, { hash: string; curve?: boolean }>> = {
  'ssh-rsa': { hash: 'sha1' },
  'rsa-sha2-256': { hash: 'sha256' },
  'rsa-sha2-512': { hash: 'sha512' },
  'ecdsa-sha2-nistp256': { hash: 'sha256', curve: true },
  'ecdsa-sha2-nistp384': { hash: 'sha384', curve: true },
  'ecdsa-sha2-nistp521': { hash: 'sha512', curve: true },
}
