import { X509Certificate } from 'node:crypto'

/** The certificate files of a node. */
export interface NodeCertificates {
  readonly host: string
  /** The installed release of k3s. */
  readonly version: string | null
  /** The files, one after another: a line `== PATH`, then the text of the file. */
  readonly text: string
}

export interface CertificateExpiry {
  readonly host: string
  readonly path: string
  /** The date, as 2026-12-18. */
  readonly expires: string
  /** Whole days from now; negative if it has expired. */
  readonly days: number
  readonly isCa: boolean
  /** k3s renews it by itself at its next start. */
  readonly renews: boolean
}

/** The first patch releases, by minor, that renew certificates 120 days before they expire; others do it after 90. */
const earlyRenewal: Readonly<Record<number, number>> = { 30: 13, 31: 9, 32: 5, 33: 1 }

function renewalDays(version: string | null): number {
  const [, minor, patch] = /^v1\.(\d+)\.(\d+)/.exec(version ?? '')?.map(Number) ?? []
  if (minor === undefined || patch === undefined) return 90
  return minor > 33 || patch >= (earlyRenewal[minor] ?? Number.POSITIVE_INFINITY) ? 120 : 90
}

/** When the certificates of the nodes expire. Of a file with a chain, the first one counts. */
export function certificateExpiry(nodes: readonly NodeCertificates[], now: number): CertificateExpiry[] {
  return nodes.flatMap(({ host, version, text }) =>
    text
      .split(/^== /m)
      .slice(1)
      .flatMap((file) => {
        const path = file.slice(0, file.indexOf('\n'))
        const pem = /-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/.exec(file)?.[0]
        if (pem === undefined) return []
        const end = new Date(new X509Certificate(pem).validTo)
        const days = Math.floor((end.getTime() - now) / 86_400_000)
        const isCa = path.endsWith('-ca.crt')
        const renews = !isCa && days < renewalDays(version)
        return [{ host, path, expires: end.toISOString().slice(0, 10), days, isCa, renews }]
      }),
  )
}

/** Of each host, the certificate and the CA that expire first. */
export function firstToExpire(all: readonly CertificateExpiry[]): CertificateExpiry[] {
  return all.filter(
    (row) =>
      row === all.filter(isLike(row)).reduce((first, other) => (other.days < first.days ? other : first)),
  )
}

const isLike = (row: CertificateExpiry) => (other: CertificateExpiry) =>
  other.host === row.host && other.isCa === row.isCa
