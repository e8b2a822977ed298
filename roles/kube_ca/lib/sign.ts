import {
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto'
import { isIP } from 'node:net'
import { contentOf, der, nameOf, type OidName, oid, partsOf, pemOf, tags, zero } from './der.js'

export interface Signer {
  readonly certificate: X509Certificate
  readonly key: KeyObject
}

export interface Subject {
  readonly name: string
  readonly groups?: readonly string[]
  readonly usages: readonly ('server' | 'client')[]
  /** DNS names and addresses. */
  readonly hosts?: readonly string[]
}

export const yearMs = 365 * 86_400_000
/** As in Kubernetes, a certificate begins five minutes early, for hosts whose clock is behind. */
const backdateMs = 300_000

export const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey

const sequence = (...parts: readonly Buffer[]) => der(tags.sequence, ...parts)
const yes = der(tags.boolean, Buffer.from([0xff]))
const extension = (name: OidName, value: Buffer, isCritical = false): Buffer =>
  sequence(oid(name), ...(isCritical ? [yes] : []), der(tags.octets, value))

function timeOf(ms: number): Buffer {
  const text = new Date(ms).toISOString().replace(/[-:T]|\.\d+/g, '')
  return text < '2050' ? der(tags.utcTime, Buffer.from(text.slice(2))) : der(tags.time, Buffer.from(text))
}

function addressBytes(address: string): Buffer {
  if (isIP(address) === 4) return Buffer.from(address.split('.').map(Number))
  const halves = new URL(`http://[${address}]`).hostname.slice(1, -1).split('::')
  const [head = '', tail = ''] = halves.map((half) =>
    half.replace(/\w+:?/g, (group) => group.replace(':', '').padStart(4, '0')),
  )
  return Buffer.from(head + tail.padStart(32 - head.length, '0'), 'hex')
}

const altName = (host: string): Buffer =>
  isIP(host)
    ? der(tags.primitiveContext + 7, addressBytes(host))
    : der(tags.primitiveContext + 2, Buffer.from(host))

/** Returns the encoded subject of a CA, and the extension that names its key if it has an identifier. */
function issuerOf({ raw }: X509Certificate): { name: Buffer; extensions: Buffer[] } {
  const fields = partsOf(partsOf(raw)[0]!)
  const own = partsOf(partsOf(fields.at(-1)!)[0]!).map(partsOf)
  const identifier = own.find(([id]) => id!.equals(oid('subjectKey')))?.at(-1)
  const reference = identifier && sequence(der(tags.primitiveContext, contentOf(contentOf(identifier))))
  return { name: fields[5]!, extensions: reference ? [extension('authorityKey', reference)] : [] }
}

function build(
  issuer: { name: Buffer; key: KeyObject },
  subject: { name: Buffer; key: KeyObject },
  extensions: readonly Buffer[],
  [now, end]: readonly [number, number],
): string {
  const isRsa = issuer.key.asymmetricKeyType === 'rsa'
  const algorithm = isRsa ? sequence(oid('rsaWithSha256'), der(tags.null)) : sequence(oid('ecdsaWithSha256'))
  const body = sequence(
    der(tags.context, der(tags.integer, Buffer.from([2]))),
    der(tags.integer, Buffer.from([1]), randomBytes(15)),
    algorithm,
    issuer.name,
    sequence(timeOf(now - backdateMs), timeOf(end)),
    subject.name,
    createPublicKey(subject.key).export({ type: 'spki', format: 'der' }),
    der(tags.context + 3, sequence(...extensions)),
  )
  return pemOf(
    'CERTIFICATE',
    sequence(body, algorithm, der(tags.bits, zero, sign('sha256', body, issuer.key))),
  )
}

/** Signs a certificate for a key, and returns it as PEM. It ends no later than its CA. */
export function signCertificate(
  ca: Signer,
  subject: Subject,
  key: KeyObject,
  now: number,
  lifetimeMs = yearMs,
): string {
  const issuer = issuerOf(ca.certificate)
  const hosts = [...new Set(subject.hosts)]
  const extensions = [
    // digitalSignature, and for RSA keyEncipherment
    extension(
      'keyUsage',
      der(tags.bits, Buffer.from(key.asymmetricKeyType === 'rsa' ? [5, 0xa0] : [7, 0x80])),
      true,
    ),
    extension('extendedUsage', sequence(...subject.usages.map(oid))),
    extension('constraints', sequence(), true),
    ...issuer.extensions,
    ...(hosts.length > 0 ? [extension('altNames', sequence(...hosts.map(altName)))] : []),
  ]
  const end = Math.min(now + lifetimeMs, Date.parse(ca.certificate.validTo))
  return build(
    { ...issuer, key: ca.key },
    { name: nameOf(subject.name, subject.groups ?? []), key },
    extensions,
    [now, end],
  )
}

/** Creates a self-signed CA that is valid for ten years. */
export function newAuthority(commonName: string, now: number): Signer {
  const self = { name: nameOf(commonName, []), key: newKey() }
  const extensions = [
    // digitalSignature and keyCertSign
    extension('keyUsage', der(tags.bits, Buffer.from([2, 0x84])), true),
    extension('constraints', sequence(yes), true),
    extension('subjectKey', der(tags.octets, randomBytes(20))),
  ]
  return {
    certificate: new X509Certificate(build(self, self, extensions, [now, now + 10 * yearMs])),
    key: self.key,
  }
}
