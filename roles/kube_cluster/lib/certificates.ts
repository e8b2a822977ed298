import { X509Certificate } from 'node:crypto'

export const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)

/** The certificate files of a node, one after another: a line `== PATH`, then the text of the file. */
export interface CertificateFiles {
  readonly host: string
  readonly text: string
}

export interface Expiry {
  readonly host: string
  readonly path: string
  /** The date, as 2026-12-18. */
  readonly expires: string
  /** Whole days from now; negative if it has expired. */
  readonly days: number
  readonly isCa: boolean
}

/** When the certificates of the nodes expire. Of a file with a chain, the first one counts. */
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

/** Of each host, the certificate and the CA that expire first. */
export const firstToExpire = <Row extends Expiry>(all: readonly Row[]): Row[] =>
  all.filter(
    (row) =>
      row === all.filter(isLike(row)).reduce((first, other) => (other.days < first.days ? other : first)),
  )

const isLike = (row: Expiry) => (other: Expiry) => other.host === row.host && other.isCa === row.isCa
