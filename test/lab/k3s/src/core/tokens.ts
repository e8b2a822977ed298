import { createHash, X509Certificate } from 'node:crypto'
import { compareVersions, version, versionNumbers } from './version.js'

/** A parsed join token. `caHash` is empty for the short form. */
export interface Token {
  caHash: string
  username: string
  password: string
  /** The full `id.secret`, if this is a bootstrap token. */
  bootstrap?: string
}

const bootstrapPattern = /^[a-z0-9]{6}\.[a-z0-9]{16}$/

/**
 * Parses a token as pkg/clientaccess/token.go does.
 * @throws Error with k3s's message if the format is invalid
 */
export function parseToken(text: string): Token {
  if (text === '') throw new Error('token must not be empty')
  let body = text
  let caHash = ''
  if (text.startsWith('K10')) {
    const rest = text.slice(3)
    const separator = rest.indexOf('::')
    if (separator >= 0) {
      caHash = rest.slice(0, separator)
      if (caHash !== '' && caHash.length !== 64) throw new Error('invalid token CA hash length')
      body = rest.slice(separator + 2)
    } else body = rest
  } else if (!bootstrapPattern.test(text)) body = `:${text}`
  if (bootstrapPattern.test(body)) return { caHash, username: '', password: '', bootstrap: body }
  const colon = body.indexOf(':')
  if (colon < 0 || colon === body.length - 1) throw new Error('invalid token format')
  return { caHash, username: body.slice(0, colon), password: body.slice(colon + 1) }
}

/** Returns the certificates in a PEM file, in order. */
export function certificatesOf(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []
  return blocks.map((block) => new X509Certificate(block))
}

const isIssuerOf = (parent: X509Certificate, child: X509Certificate): boolean =>
  child.issuer === parent.subject && child.verify(parent.publicKey)

/** Extends a chain with certificates from `others` until it reaches a root. Prefers a root that signs directly. */
function rootOf(chain: X509Certificate[], others: readonly X509Certificate[]): X509Certificate | undefined {
  const last = chain.at(-1) as X509Certificate
  const isSameCa = (one: X509Certificate): boolean =>
    chain.some((each) => each.subject === one.subject && each.publicKey.equals(one.publicKey))
  const parents = others.filter((other) => !isSameCa(other) && isIssuerOf(other, last))
  const root = parents.find((parent) => isIssuerOf(parent, parent))
  if (root !== undefined) return root
  for (const parent of parents) {
    const found = rootOf([...chain, parent], others)
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Computes the CA hash of a secure token, like hashCA in pkg/clientaccess. For a single certificate, it hashes the PEM text.
 * For a bundle, it hashes the DER of the root that the first certificate chains to.
 */
export function hashCa(pem: string): string {
  const [first, ...others] = certificatesOf(pem)
  const root = first === undefined || others.length === 0 ? undefined : rootOf([first], others)
  return createHash('sha256')
    .update(root === undefined ? pem : root.raw)
    .digest('hex')
}

/** Formats a token in the secure form, which includes the CA hash. */
export function formatToken(caPem: string, username: string, password: string): string {
  return `K10${hashCa(caPem)}::${username}:${password}`
}

/** These releases trust only the certificates with the hash of the token, and of a chain only those with keyCertSign. */
const strictSince = ['v1.34.12+k3s1', 'v1.35.9+k3s1', 'v1.36.5+k3s1', 'v1.37.1+k3s1']

const hasChange = (release: string, since: readonly string[]): boolean =>
  compareVersions(
    release,
    since.find((each) => versionNumbers(each)[1] === versionNumbers(release)[1]) ?? since.at(-1)!,
  ) >= 0

/** With a key usage, Node.js takes a certificate for a CA only if that has keyCertSign. */
const hasCertSign = ({ ca, raw }: X509Certificate): boolean =>
  ca && raw.includes(Buffer.from('0603551d0f', 'hex'))

/** @throws Error if the CA hash in the token does not match the server's CA */
export function checkCaHash(token: Token, caPem: string, release = version): void {
  const actual = hashCa(caPem)
  const certificates = certificatesOf(caPem)
  const isIgnored =
    certificates.length > 1 && !rootOf(certificates.slice(0, 1), certificates.slice(1).filter(hasCertSign))
  if (hasChange(release, strictSince) && (isIgnored || (token.caHash !== '' && token.caHash !== actual)))
    throw new Error(
      'CA cert validation failed: tls: failed to verify certificate: x509: certificate signed by unknown authority',
    )
  if (token.caHash !== '' && token.caHash !== actual)
    throw new Error(
      `token CA hash does not match the Cluster CA certificate hash: ${token.caHash} != ${actual}`,
    )
}

/** Returns the Authorization header value for a token, as the user `node` or `server`. */
export function authorization(token: Token, user: 'node' | 'server'): string {
  if (token.bootstrap !== undefined) return `Bearer ${token.bootstrap}`
  return `Basic ${Buffer.from(`${user}:${token.password}`).toString('base64')}`
}

const recode = (fields: unknown, from: BufferEncoding, to: BufferEncoding): Record<string, string> =>
  Object.fromEntries(
    Object.entries(fields ?? {}).map(([name, value]) => [
      name,
      Buffer.from(String(value), from).toString(to),
    ]),
  )

/** Converts between the fields of a bootstrap token and the `data` of its Secret. */
export const encodeFields = (fields: Record<string, string>) => recode(fields, 'utf8', 'base64')
export const decodeFields = (data: unknown) => recode(data, 'base64', 'utf8')
