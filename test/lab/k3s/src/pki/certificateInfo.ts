import type { X509Certificate } from 'node:crypto'
import path from 'node:path'
import { readText } from '../core/files.js'
import { certificatesOf } from '../core/tokens.js'

/** A certificate as `k3s certificate check` lists it. */
export interface Row {
  Filename: string
  Subject: string
  Issuer: string
  Usages: string[]
  ExpiryTime: string
  /** In nanoseconds, like a Go duration. */
  ResidualTime: number
  Status: 'OK' | 'WARNING' | 'EXPIRED' | 'NOT YET VALID'
}

const dayMs = 86_400_000
const warnDays = 120
const usages: [oid: string, name: string][] = [
  ['1.3.6.1.5.5.7.3.1', 'ServerAuth'],
  ['1.3.6.1.5.5.7.3.2', 'ClientAuth'],
]
const commonName = (name: string): string => /^CN=(.*)$/m.exec(name)?.[1] ?? ''

function rowOf(file: string, certificate: X509Certificate, now: number): Row {
  const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)]
  const status =
    now < from ? 'NOT YET VALID' : now > to ? 'EXPIRED' : to - now < warnDays * dayMs ? 'WARNING' : 'OK'
  const extended = usages.filter(([oid]) => certificate.keyUsage?.includes(oid)).map(([, name]) => name)
  return {
    Filename: path.basename(file),
    Subject: commonName(certificate.subject),
    Issuer: commonName(certificate.issuer),
    Usages: certificate.ca ? ['CertSign'] : extended.length > 0 ? extended : ['Unknown'],
    ExpiryTime: new Date(status === 'NOT YET VALID' ? from : to).toISOString().replace('.000Z', 'Z'),
    ResidualTime: (to - now) * 1e6,
    Status: status,
  }
}

/** Returns a row for each certificate in the files, including the CAs that follow a leaf. */
export function certificateRows(stems: readonly string[], now = Date.now()): Row[] {
  return stems.flatMap((stem) =>
    certificatesOf(readText(`${stem}.crt`) ?? '').map((certificate) =>
      rowOf(`${stem}.crt`, certificate, now),
    ),
  )
}

const [day, week, month] = [dayMs, 7 * dayMs, 30 * dayMs]
/** Duration formats: the upper bound and the unit in ms, and the text, where `#` is the count. */
const spans: [below: number, unit: number, text: string][] = [
  [60_000, 1000, '# seconds'],
  [3_600_000, 60_000, '# minutes'],
  [2 * 3_600_000, 1, '1 hour'],
  [day, 3_600_000, '# hours'],
  [2 * day, 1, '1 day'],
  [week, day, '# days'],
  [2 * week, 1, '1 week'],
  [month, week, '# weeks'],
  [2 * month, 1, '1 month'],
  [12 * month, month, '# months'],
  [18 * month, 1, '1 year'],
  [24 * month, 1, '2 years'],
]

/** Formats a duration as in k3s's table: `1 year`, `11 months`. */
export function formatRemaining(nanoseconds: number): string {
  const ms = Math.abs(nanoseconds / 1e6)
  const [, unit, text] = spans.find(([below]) => ms < below) ?? [0, 12 * month, '# years']
  return text.replace('#', String(Math.floor(ms / unit)))
}
