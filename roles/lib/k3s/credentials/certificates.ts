import {
  type CertificateFiles,
  type Expiry,
  certificateExpiry as expiryOf,
} from '../../cluster/certificates.js'

export interface NodeCertificates extends CertificateFiles {
  /** The installed release of k3s. */
  readonly version: string | null
}

export interface CertificateExpiry extends Expiry {
  /** Whether k3s will renew the certificate automatically at its next start. */
  readonly renews: boolean
}

/** For each minor version, the first patch release that renews certificates 120 days before expiry instead of 90. */
const earlyRenewal: Readonly<Record<number, number>> = { 30: 13, 31: 9, 32: 5, 33: 1 }

function renewalDays(version: string | null): number {
  const [, minor, patch] = /^v1\.(\d+)\.(\d+)/.exec(version ?? '')?.map(Number) ?? []
  if (minor === undefined || patch === undefined) return 90
  return minor > 33 || patch >= (earlyRenewal[minor] ?? Number.POSITIVE_INFINITY) ? 120 : 90
}

export const certificateExpiry = (nodes: readonly NodeCertificates[], now: number): CertificateExpiry[] =>
  nodes.flatMap((node) =>
    expiryOf([node], now).map((row) => ({
      ...row,
      renews: !row.isCa && row.days < renewalDays(node.version),
    })),
  )
