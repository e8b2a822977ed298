import { createPublicKey, generateKeyPairSync, type KeyObject, webcrypto, X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { loadX509 } from 'tsplay/kit'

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

const publicBytes = (key: KeyObject): Buffer<ArrayBuffer> =>
  createPublicKey(key).export({ type: 'spki', format: 'der' })

/** Converts a key for WebCrypto, with which the library signs. */
async function signingWith(key: KeyObject) {
  const signingAlgorithm =
    key.asymmetricKeyType === 'rsa'
      ? { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' }
      : { name: 'ECDSA', hash: 'SHA-256', namedCurve: key.export({ format: 'jwk' }).crv! }
  const { subtle } = webcrypto
  const privateBytes = key.export({ type: 'pkcs8', format: 'der' })
  const keys = {
    privateKey: await subtle.importKey('pkcs8', privateBytes, signingAlgorithm, false, ['sign']),
    publicKey: await subtle.importKey('spki', publicBytes(key), signingAlgorithm, true, ['verify']),
  }
  return { signingAlgorithm, keys }
}

/** Returns the subject by which Kubernetes knows a user and the groups. In a plain string, the library would read escapes. */
async function nameOf({ name, groups = [] }: Pick<Subject, 'name' | 'groups'>) {
  const { Name } = await loadX509()
  return new Name([
    ...groups.map((group) => ({ O: [{ utf8String: group }] })),
    { CN: [{ utf8String: name }] },
  ])
}

/** Signs a certificate for a key, and returns it as PEM. It ends no later than its CA. */
export async function signCertificate(
  ca: Signer,
  subject: Subject,
  key: KeyObject,
  now: number,
  lifetimeMs = yearMs,
): Promise<string> {
  const x509 = await loadX509()
  const { digitalSignature, keyEncipherment } = x509.KeyUsageFlags
  const issuer = new x509.X509Certificate(ca.certificate.raw)
  const issuerKeyId = issuer.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId
  const hosts = [...new Set(subject.hosts)].map(
    (value) => ({ type: isIP(value) ? 'ip' : 'dns', value }) as const,
  )
  const { signingAlgorithm, keys } = await signingWith(ca.key)
  const certificate = await x509.X509CertificateGenerator.create({
    issuer: issuer.subjectName,
    subject: await nameOf(subject),
    notBefore: new Date(now - backdateMs),
    notAfter: new Date(Math.min(now + lifetimeMs, issuer.notAfter.getTime())),
    publicKey: publicBytes(key),
    signingKey: keys.privateKey,
    signingAlgorithm,
    extensions: [
      new x509.KeyUsagesExtension(
        digitalSignature | (key.asymmetricKeyType === 'rsa' ? keyEncipherment : 0),
        true,
      ),
      new x509.ExtendedKeyUsageExtension(
        subject.usages.map((usage) => x509.ExtendedKeyUsage[`${usage}Auth`]),
      ),
      new x509.BasicConstraintsExtension(false, undefined, true),
      ...(issuerKeyId ? [new x509.AuthorityKeyIdentifierExtension(issuerKeyId)] : []),
      ...(hosts.length > 0 ? [new x509.SubjectAlternativeNameExtension(hosts)] : []),
    ],
  })
  return `${certificate.toString('pem')}\n`
}

/** Creates a self-signed CA that is valid for ten years. */
export async function newAuthority(name: string, now: number): Promise<Signer> {
  const x509 = await loadX509()
  const key = newKey()
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    ...(await signingWith(key)),
    name: await nameOf({ name }),
    notBefore: new Date(now - backdateMs),
    notAfter: new Date(now + 10 * yearMs),
    extensions: [
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature | x509.KeyUsageFlags.keyCertSign, true),
      new x509.BasicConstraintsExtension(true, undefined, true),
      await x509.SubjectKeyIdentifierExtension.create(publicBytes(key)),
    ],
  })
  return { certificate: new X509Certificate(certificate.toString('pem')), key }
}

/** Returns a signing request (RFC 2986) as PEM. */
export async function signingRequest(
  subject: Pick<Subject, 'name' | 'groups'>,
  key: KeyObject,
): Promise<string> {
  const { Pkcs10CertificateRequestGenerator: generator } = await loadX509()
  const request = await generator.create({ ...(await signingWith(key)), name: await nameOf(subject) })
  return `${request.toString('pem')}\n`
}
