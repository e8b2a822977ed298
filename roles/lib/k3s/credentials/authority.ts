import { generateKeyPairSync, X509Certificate } from 'node:crypto'
import { isIssuedBy } from '../../cluster/certificates.js'

/** A file that `k3s certificate rotate-ca` replaces. `name` is relative to `server/tls`. */
export interface CaFile {
  readonly name: string
  /** The new (`next`) and current (`present`) content, as PEM: the CA followed by its issuers. */
  readonly next: string
  readonly present: string
}

const certificatesIn = (pem: string): X509Certificate[] =>
  [...pem.matchAll(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g)].map(
    ([text]) => new X509Certificate(text),
  )

const isRoot = (certificate: X509Certificate): boolean => isIssuedBy(certificate, certificate)

/** Whether the certificate chains to one of the roots. */
function chainsToRoot(
  certificate: X509Certificate,
  roots: readonly X509Certificate[],
  intermediates: readonly X509Certificate[],
): boolean {
  return (
    roots.some((root) => root.raw.equals(certificate.raw) || isIssuedBy(certificate, root)) ||
    intermediates.some(
      (next) =>
        isIssuedBy(certificate, next) &&
        chainsToRoot(
          next,
          roots,
          intermediates.filter((other) => other !== next),
        ),
    )
  )
}

/**
 * Whether nodes with the current CA will trust the new one. This mirrors the check in k3s: the new file must contain a
 * chain that ends at a current root.
 */
export function continuesCa({ next, present }: Pick<CaFile, 'next' | 'present'>): boolean {
  const [first, ...issuers] = certificatesIn(next)
  const known = certificatesIn(present)
  if (first === undefined || issuers.length === 0) return false
  const intermediates = [...known, ...issuers].filter((certificate) => !isRoot(certificate))
  return chainsToRoot(first, known.filter(isRoot), intermediates)
}

/** Prepends a new signing key to the service account key file. The old keys stay, so existing pod tokens remain valid. */
export function withNewServiceKey(present: string): string {
  const { privateKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
    publicKeyEncoding: { type: 'pkcs1', format: 'pem' },
  })
  return `${privateKey.trimEnd()}\n${present}`
}
