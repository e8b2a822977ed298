import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto'
import { isIP } from 'node:net'
import { bits, boolean, integer, octets, oid, sequence, set, subjectOf, tagged, time, utf8 } from './der.js'

/** A certificate and its private key, both in PEM format. */
export interface Pair {
  cert: string
  key: string
}

/** The contents of a certificate to issue. Without `ca`, it is self-signed. */
export interface Request {
  commonName: string
  organizations?: string[]
  ca?: Pair
  hosts?: string[]
  days: number
  /** Whether it may sign other certificates. Defaults to true only if it is self-signed. */
  isCa?: boolean
  /** Restricts a leaf to client or server authentication. By default, both are allowed. */
  uses?: 'client' | 'server'
  /** An existing key to reuse. k3s renews certificates at startup without changing their keys. */
  key?: string
}

const ecdsaSha256 = '1.2.840.10045.4.3.2'
const rsaSha256 = '1.2.840.113549.1.1.11'

function name(commonName: string, organizations: string[]): Buffer {
  const part = (type: string, value: string): Buffer => set(sequence(oid(type), utf8(value)))
  return sequence(...organizations.map((value) => part('2.5.4.10', value)), part('2.5.4.3', commonName))
}

function addressBytes(address: string): Buffer {
  if (isIP(address) === 4) return Buffer.from(address.split('.').map(Number))
  const [head = '', tail = ''] = address.split('::')
  const groups = (text: string): string[] => text.split(':').filter((group) => group !== '')
  const left = groups(head)
  const right = groups(tail)
  const filled = [...left, ...Array<string>(8 - left.length - right.length).fill('0'), ...right]
  return Buffer.from(filled.map((group) => group.padStart(4, '0')).join(''), 'hex')
}

function extension(id: string, critical: boolean, value: Buffer): Buffer {
  return critical ? sequence(oid(id), boolean(true), octets(value)) : sequence(oid(id), octets(value))
}

/** Returns the subject key identifier of a certificate, or undefined if it has none. */
function keyIdOf(certificate: Buffer): Buffer | undefined {
  const start = certificate.indexOf(oid('2.5.29.14'))
  if (start < 0) return undefined
  // The five bytes of the OID are followed by two nested octet strings.
  const length = certificate[start + 8] ?? 0
  return certificate.subarray(start + 9, start + 9 + length)
}

/** Returns the extensions for the subject key ID (CAs only) and the authority key ID, as Go's library writes them. */
function keyIds(isCa: boolean, publicKey: Buffer, issuer: Buffer | undefined): Buffer[] {
  // The key is the last 65 bytes: an uncompressed point on P-256.
  const subjectKeyId = createHash('sha1').update(publicKey.subarray(-65)).digest()
  const parent = issuer === undefined ? undefined : keyIdOf(issuer)
  return [
    ...(isCa ? [extension('2.5.29.14', false, octets(subjectKeyId))] : []),
    ...(parent === undefined ? [] : [extension('2.5.29.35', false, sequence(tagged(0x80, parent)))]),
  ]
}

function extensions({ uses, hosts = [], ...wanted }: Request, publicKey: Buffer): Buffer {
  const isCa = wanted.isCa ?? wanted.ca === undefined
  const usage = isCa ? Buffer.from([0x03, 0x02, 0x01, 0xa6]) : Buffer.from([0x03, 0x02, 0x05, 0xa0])
  const issuer = wanted.ca === undefined ? undefined : new X509Certificate(wanted.ca.cert).raw
  const list = [
    ...keyIds(isCa, publicKey, issuer),
    extension('2.5.29.19', true, isCa ? sequence(boolean(true)) : sequence()),
    extension('2.5.29.15', true, usage),
  ]
  if (!isCa)
    list.push(
      extension(
        '2.5.29.37',
        false,
        sequence(
          ...(uses === 'client' ? [] : [oid('1.3.6.1.5.5.7.3.1')]),
          ...(uses === 'server' ? [] : [oid('1.3.6.1.5.5.7.3.2')]),
        ),
      ),
    )
  if (hosts.length > 0) {
    const names = hosts.map((host) =>
      isIP(host) === 0 ? tagged(0x82, Buffer.from(host)) : tagged(0x87, addressBytes(host)),
    )
    list.push(extension('2.5.29.17', false, sequence(...names)))
  }
  return tagged(0xa3, sequence(...list))
}

function pem(label: string, der: Buffer): string {
  const lines = der.toString('base64').match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

function keyPem(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }) as string
}

/** Issues an ECDSA P-256 certificate that is valid for `days`, starting a minute ago. */
export function issue(wanted: Request): Pair {
  const privateKey =
    wanted.key === undefined
      ? generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
      : createPrivateKey(wanted.key)
  const signer = wanted.ca === undefined ? privateKey : createPrivateKey(wanted.ca.key)
  const subject = name(wanted.commonName, wanted.organizations ?? [])
  const issuer = wanted.ca === undefined ? subject : subjectOf(new X509Certificate(wanted.ca.cert).raw)
  const algorithm = sequence(oid(signer.asymmetricKeyType === 'rsa' ? rsaSha256 : ecdsaSha256))
  const from = new Date(Date.now() - 60_000)
  const publicKey = createPublicKey(keyPem(privateKey)).export({ type: 'spki', format: 'der' })
  const body = sequence(
    tagged(0xa0, integer(Buffer.from([2]))),
    integer(Buffer.concat([Buffer.from([0x40]), randomBytes(11)])),
    algorithm,
    issuer,
    sequence(time(from), time(new Date(from.getTime() + wanted.days * 86_400_000))),
    subject,
    publicKey,
    extensions(wanted, publicKey),
  )
  const signature = sign('sha256', body, signer)
  return { cert: pem('CERTIFICATE', sequence(body, algorithm, bits(signature))), key: keyPem(privateKey) }
}
