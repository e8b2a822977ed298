import { expect, it } from 'vitest'
import { firstToExpire } from '../../../../roles/lib/cluster/certificates.js'
import { certificateExpiry } from '../../../../roles/lib/k3s/credentials/certificates.js'
import { issue } from '../../../lab/k3s/src/pki/issue.js'

const file = (path: string, days: number) => `== ${path}\n${issue({ commonName: 'x', days }).cert}`
const expiry = (version: string | null, ...files: string[]) =>
  certificateExpiry([{ host: 's1', version, text: files.join('') }], Date.now())

it('computes the days left for each certificate, and finds the first to expire on each host', () => {
  const rows = expiry(
    'v1.34.1+k3s1',
    file('/tls/a.crt', 200),
    file('/tls/b.crt', 30),
    file('/tls/server-ca.crt', 3650),
    '== /tls/empty.crt\n',
  )
  expect(rows.map(({ path, days, isCa, renews }) => [path, days, isCa, renews])).toEqual([
    ['/tls/a.crt', 199, false, false],
    ['/tls/b.crt', 29, false, true],
    ['/tls/server-ca.crt', 3649, true, false],
  ])
  expect(firstToExpire(rows).map(({ path }) => path)).toEqual(['/tls/b.crt', '/tls/server-ca.crt'])
})

it.each([
  ['v1.34.1+k3s1', true],
  ['v1.33.1+k3s1', true],
  ['v1.33.0+k3s1', false],
  ['v1.30.13+k3s1', true],
  ['v1.31.8+k3s1', false],
  ['v1.29.15+k3s1', false],
  [null, false],
])('%s renews a certificate 100 days before it expires: %s', (version, renews) => {
  expect(expiry(version, file('/tls/a.crt', 101))[0]!.renews).toBe(renews)
})
