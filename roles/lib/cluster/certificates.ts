import { X509Certificate } from 'node:crypto'

export const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)

/** The concatenated certificate files of a node. Each file follows a line `== PATH`. */
export interface CertificateFiles {
  readonly host: string
  readonly text: string
}

export interface Expiry {
  readonly host: string
  readonly path: string
  /** The expiry date, such as 2026-12-18. */
  readonly expires: string
  /** Whole days from now; negative if it has expired. */
  readonly days: number
  readonly isCa: boolean
}

/** Returns the expiry of each certificate file. For a chain, only the first certificate is checked. */
export function certificateExpiry(nodes: readonly CertificateFiles[], now: number): Expiry[] {
  return nodes.flatMap(({ host, text }) =>
    text
      .split(/^== /m)
      .slice(1)
      .flatMap((file) => {
        const path = file.slice(0, file.indexOf('\n'))
        const pem = /-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/.exec(file)?.[0]
        if (pem === undefined) return []
        const end = new Date(new X509Certificate(pem).validTo)
        const days = Math.floor((end.getTime() - now) / 86_400_000)
        return [
          { host, path, expires: end.toISOString().slice(0, 10), days, isCa: /[-/]ca\.crt$/.test(path) },
        ]
      }),
  )
}

/** Returns the certificate and the CA that expire first on each host. */
export const firstToExpire = <Row extends Expiry>(all: readonly Row[]): Row[] =>
  all.filter(
    (row) =>
      row ===
      all.filter(hasSameHostAndKind(row)).reduce((first, other) => (other.days < first.days ? other : first)),
  )

const hasSameHostAndKind = (row: Expiry) => (other: Expiry) =>
  other.host === row.host && other.isCa === row.isCa
