import { defineControl, z } from 'tsplay'
import { bool, int, text } from 'tsplay/kit'
import { firstToExpire } from 'tsplay/roles/lib/cluster/certificates.js'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import { type CertificateExpiry, certificateExpiry } from 'tsplay/roles/lib/k3s/credentials/certificates.js'

const heading = ['HOST', 'CERTIFICATE', 'EXPIRES', 'DAYS', 'STATE']

export const k3sCertificatesModule = defineControl({
  name: 'k3s_certificates',
  doc: {
    summary: 'Show when the certificates of the nodes expire',
    description:
      'Returns `certificates`, `table`, and `short`: the certificates that expire within `min_days`.',
    examples: [
      '- k3s_certificates: { nodes: "<%= k3s_certificate_nodes %>", min_days: 30 }\n  register: k3s_expiry',
    ],
  },
  args: z.strictObject({
    nodes: z
      .array(
        z.strictObject({
          host: text,
          version: text.nullable().describe('The installed k3s release.'),
          text: z.string().describe('The certificate files of the host, each after a line `== PATH`.'),
        }),
      )
      .describe('The nodes, each with its certificates.'),
    min_days: int.default(0).describe('Certificates that expire within this number of days are in `short`.'),
    all: bool
      .default(false)
      .describe('Show all certificates. If false, show only the first one of each host to expire.'),
  }),
  once: true,
  readOnly: true,
  run({ nodes, min_days, all }) {
    const rows = certificateExpiry(nodes, Date.now())
    const short = rows.filter(({ days }) => days < min_days)
    const first = firstToExpire(rows)
    const shown = rows.filter((row) => all || short.includes(row) || first.includes(row))
    const lines = shown.map((row) => [...cells(row), stateOf(row, min_days)])
    return {
      fields: {
        short,
        certificates: rows.map(({ host, path, expires, days, isCa }) => ({
          host,
          path,
          expires,
          days,
          ca: isCa,
        })),
        table: rows.length > 0 ? alignColumns([heading, ...lines]) : ['No host has certificates of k3s.'],
      },
    }
  },
})

function stateOf({ days, isCa, renews }: CertificateExpiry, minDays: number): string {
  if (days < 0) return 'expired'
  if (days < minDays) return 'expires soon'
  if (isCa) return 'CA'
  return renews ? 'renewed at the next start' : 'valid'
}

const cells = ({ host, path, expires, days }: CertificateExpiry) => [
  host,
  path.replace(/^.*\/(?=(server\/tls|agent)\/)/, ''),
  expires,
  `${days}`,
]
