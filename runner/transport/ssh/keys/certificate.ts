import { createPublicKey, type KeyObject, verify } from 'node:crypto'
import { matchesPattern } from '../config/pattern.js'
import { sshString, typeOfKey, type WireReader, wireReader } from './wire.js'

/** An OpenSSH certificate (PROTOCOL.certkeys): a key, its principals and the signing authority. */
export interface Certificate {
  /** The plain public key, in the form used in known_hosts. */
  readonly key: Buffer
  readonly isHostCertificate: boolean
  /** Names or patterns. An empty list matches every host. */
  readonly principals: readonly string[]
  /** In seconds since the Unix epoch. */
  readonly validAfter: number
  readonly validBefore: number
  /** The encoded critical options. None are defined for host certificates. */
  readonly criticalOptions: Buffer
  readonly authority: Buffer
  readonly signed: Buffer
  readonly signature: Buffer
}

const suffix = '-cert-v01@openssh.com'

/** Whether a key type or a key blob denotes a certificate. */
export function isCertificate(blob: Buffer | string): boolean {
  return (typeof blob === 'string' ? blob : typeOfKey(blob)).endsWith(suffix)
}

/** Returns the plain key type of a certificate type. Other types are returned unchanged. */
export function keyTypeOf(type: string): string {
  if (!isCertificate(type)) return type
  const base = type.slice(0, -suffix.length)
  return base.startsWith('sk-') ? `${base}@openssh.com` : base
}

/** Returns the certificate variant of a plain key algorithm. */
export function certificateAlgorithm(algorithm: string): string {
  return `${algorithm}${suffix}`
}

/** The number of wire fields of each key type. */
const fieldsOfKey: Readonly<Record<string, number>> = {
  'ssh-rsa': 2,
  'ssh-ed25519': 1,
  'ecdsa-sha2-nistp256': 2,
  'ecdsa-sha2-nistp384': 2,
  'ecdsa-sha2-nistp521': 2,
  'sk-ssh-ed25519@openssh.com': 2,
  'sk-ecdsa-sha2-nistp256@openssh.com': 3,
}

/** Extracts the plain key from a certificate. Any other or malformed blob is returned unchanged. */
export function plainKey(blob: Buffer): Buffer {
  return parseCertificate(blob)?.key ?? blob
}

/** @returns undefined if the blob is not a well-formed certificate */
export function parseCertificate(blob: Buffer): Certificate | undefined {
  if (!isCertificate(blob)) return undefined
  try {
    const reader = wireReader(blob)
    const type = keyTypeOf(reader.string().toString('latin1'))
    reader.string() // nonce
    const count = fieldsOfKey[type]
    if (count === undefined) return undefined
    const fields = Array.from({ length: count }, () => sshString(reader.string()))
    readUint64(reader) // serial number
    const kind = reader.number()
    reader.string() // key ID
    const names = wireReader(reader.string())
    const principals: string[] = []
    while (names.hasMore()) principals.push(names.string().toString('utf8'))
    const [validAfter, validBefore] = [readUint64(reader), readUint64(reader)]
    const criticalOptions = reader.string()
    reader.string() // extensions
    reader.string() // reserved
    const authority = reader.string()
    const signature = reader.string()
    if (reader.hasMore()) return undefined
    return {
      key: Buffer.concat([sshString(type), ...fields]),
      isHostCertificate: kind === 2,
      principals,
      validAfter,
      validBefore,
      criticalOptions,
      authority,
      signature,
      signed: blob.subarray(0, blob.length - 4 - signature.length),
    }
  } catch {
    return undefined
  }
}

/** Reads a uint64. Precision above 2^53 is lost, but such timestamps mean "forever" anyway. */
function readUint64(reader: WireReader): number {
  return reader.number() * 2 ** 32 + reader.number()
}

/** Returns the reason why a certificate is not valid for this host, or undefined if it is valid. `now` is in ms. */
export function certificateProblem(certificate: Certificate, host: string, now: number): string | undefined {
  const { principals, validAfter, validBefore, criticalOptions } = certificate
  const seconds = Math.floor(now / 1000)
  if (!certificate.isHostCertificate) return 'it is for a user, not for a host'
  if (!signedByAuthority(certificate)) return 'its signature is wrong'
  if (seconds < validAfter) return `it is only valid from ${new Date(validAfter * 1000).toISOString()}`
  if (seconds >= validBefore) return `it expired on ${new Date(validBefore * 1000).toISOString()}`
  if (criticalOptions.length > 0) return 'it has critical options that tsplay does not know'
  if (principals.length > 0 && !principals.some((name) => matchesPattern(name.toLowerCase(), host)))
    return `it is for ${principals.join(', ')}, not for ${host}`
  return undefined
}

/** The signature algorithms accepted from an authority (CASignatureAlgorithms). SHA-1 is excluded. */
const signatures: Readonly<Record<string, { readonly key: string; readonly hash: string | null }>> = {
  'ssh-ed25519': { key: 'ssh-ed25519', hash: null },
  'ecdsa-sha2-nistp256': { key: 'ecdsa-sha2-nistp256', hash: 'sha256' },
  'ecdsa-sha2-nistp384': { key: 'ecdsa-sha2-nistp384', hash: 'sha384' },
  'ecdsa-sha2-nistp521': { key: 'ecdsa-sha2-nistp521', hash: 'sha512' },
  'rsa-sha2-256': { key: 'ssh-rsa', hash: 'sha256' },
  'rsa-sha2-512': { key: 'ssh-rsa', hash: 'sha512' },
}

function signedByAuthority({ authority, signature, signed }: Certificate): boolean {
  try {
    const reader = wireReader(signature)
    const { key, hash } = signatures[reader.string().toString('latin1')] ?? {}
    if (key === undefined || hash === undefined || key !== typeOfKey(authority)) return false
    const value = reader.string()
    const publicKey = publicKeyOf(authority)
    if (!key.startsWith('ecdsa-')) return verify(hash, signed, publicKey, value)
    const [width] = curves[key]!
    const halves = wireReader(value)
    const joined = Buffer.concat([padToWidth(halves.string(), width), padToWidth(halves.string(), width)])
    return verify(hash, signed, { key: publicKey, dsaEncoding: 'ieee-p1363' }, joined)
  } catch {
    return false
  }
}

const curves: Readonly<Record<string, readonly [width: number, name: string]>> = {
  'ecdsa-sha2-nistp256': [32, 'P-256'],
  'ecdsa-sha2-nistp384': [48, 'P-384'],
  'ecdsa-sha2-nistp521': [66, 'P-521'],
}

/** Decodes a public key blob (RFC 4253 section 6.6, RFC 5656 section 3.1, RFC 8709). @throws Error if it is invalid */
function publicKeyOf(blob: Buffer): KeyObject {
  const reader = wireReader(blob)
  const type = reader.string().toString('latin1')
  const base64url = (bytes: Buffer): string => bytes.toString('base64url')
  const curve = curves[type]
  if (curve) {
    reader.string() // curve name, already implied by the type
    const [width, crv] = curve
    const point = reader.string()
    if (point[0] !== 4 || point.length !== 1 + 2 * width) throw new RangeError('not a plain point')
    const [x, y] = [base64url(point.subarray(1, 1 + width)), base64url(point.subarray(1 + width))]
    return createPublicKey({ format: 'jwk', key: { kty: 'EC', crv, x, y } })
  }
  if (type === 'ssh-ed25519')
    return createPublicKey({
      format: 'jwk',
      key: { kty: 'OKP', crv: 'Ed25519', x: base64url(reader.string()) },
    })
  const [e, n] = [reader.string(), reader.string()]
  return createPublicKey({
    format: 'jwk',
    key: { kty: 'RSA', e: base64url(stripSignByte(e)), n: base64url(stripSignByte(n)) },
  })
}

/** Strips the leading zero byte that keeps an mpint positive. */
function stripSignByte(number: Buffer): Buffer {
  return number[0] === 0 ? number.subarray(1) : number
}

function padToWidth(number: Buffer, width: number): Buffer {
  const bytes = stripSignByte(number)
  return Buffer.concat([Buffer.alloc(width - bytes.length), bytes])
}
