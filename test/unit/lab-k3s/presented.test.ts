import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { request } from '../../lab/k3s/src/core/http.js'
import { presentedChain } from '../../lab/k3s/src/core/presented.js'
import { issue, type Pair } from '../../lab/k3s/src/pki/issue.js'

const concatCertificates = (...pairs: Pair[]): string => pairs.map(({ cert }) => cert).join('')

/** A bundle like that of k3s's rotate-default-ca-certs.sh: a new root, self-signed and cross-signed, and an intermediate CA. */
const old = issue({ commonName: 'old-root', days: 9 })
const root = issue({ commonName: 'new-root', days: 9 })
const cross = issue({ commonName: 'new-root', days: 9, ca: old, isCa: true, key: root.key })
const next = issue({ commonName: 'new-ca', days: 9, ca: root, isCa: true })
const bundle = concatCertificates(next, root, cross, old)

it('a server with the new CAs and a server with the old CA trust each other', async () => {
  const leaf = (ca: Pair, all: string): Pair => {
    const pair = issue({ commonName: 'peer', days: 9, ca })
    return { ...pair, cert: pair.cert + all }
  }
  const [before, after] = [
    { ...leaf(old, old.cert), ca: old.cert },
    { ...leaf(next, bundle), ca: bundle },
  ]
  for (const [one, other] of [
    [before, after],
    [after, before],
  ] as const) {
    const server = https.createServer(
      { ...one, cert: presentedChain(one.cert), requestCert: true, rejectUnauthorized: true },
      (_, response) => response.end('trusted'),
    )
    onTestFinished(() => void server.close())
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}/`
    expect((await request(url, other)).text).toBe('trusted')
  }
})
