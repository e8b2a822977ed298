import { generateKeyPairSync, X509Certificate } from 'node:crypto'
import { isIssuedBy } from 'tsplay/roles/kube_cluster/lib/certificates.js'

/** A file that `k3s certificate rotate-ca` replaces, by its path below `server/tls`. */
export interface CaFile {
  readonly name: string
  /** The certificates of the new file and of the present one: PEM, the CA first, its issuers behind it. */
  readonly next: string
  readonly present: string
}

const certificatesIn = (pem: string): X509Certificate[] =>
  [...pem.matchAll(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g)].map(
    ([text]) => new X509Certificate(text),
  )

const isRoot = (certificate: X509Certificate): boolean => isIssuedBy(certificate, certificate)

/** Whether a chain leads from the certificate to one of the roots. */
function reaches(
  certificate: X509Certificate,
  roots: readonly X509Certificate[],
  between: readonly X509Certificate[],
): boolean {
  return (
    roots.some((root) => root.raw.equals(certificate.raw) || isIssuedBy(certificate, root)) ||
    between.some(
      (next) =>
        isIssuedBy(certificate, next) &&
        reaches(
          next,
          roots,
          between.filter((other) => other !== next),
        ),
    )
  )
}

/**
 * Whether nodes with the present CA trust those with the new one, by the rule that k3s checks: the new file holds a chain, and
 * the chain leads to a present root.
 */
export function continuesCa({ next, present }: Pick<CaFile, 'next' | 'present'>): boolean {
  const [first, ...issuers] = certificatesIn(next)
  const known = certificatesIn(present)
  if (first === undefined || issuers.length === 0) return false
  const between = [...known, ...issuers].filter((certificate) => !isRoot(certificate))
  return reaches(first, known.filter(isRoot), between)
}

/**
 * The file of the keys that sign the tokens of service accounts, with a new key in front. The keys behind it still verify
 * tokens that pods have.
 */
export function withNewServiceKey(present: string): string {
  const { privateKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
    publicKeyEncoding: { type: 'pkcs1', format: 'pem' },
  })
  return `${privateKey.trimEnd()}\n${present}`
}
