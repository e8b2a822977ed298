import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { findModule } from '../../../../runner/modules/registry.js'
import { localController, runModule } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools, pathOf } from '../../../support/tools.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-tls-'))
const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')]
let server: Server | undefined
let url: string

needsTools('openssl')
beforeAll(async () => {
  if (!pathOf('openssl')) return
  execFileSync(
    'openssl',
    [
      ...[
        'req',
        '-x509',
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:prime256v1',
        '-nodes',
        '-days',
        '2',
      ],
      ...['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', cert],
    ],
    { stdio: 'ignore' },
  )
  const keyPair = { cert: readFileSync(cert), key: readFileSync(key) }
  // The server accepts only clients that present the trusted certificate.
  server = createServer(
    { ...keyPair, ca: keyPair.cert, requestCert: true, rejectUnauthorized: true },
    (request, response) => response.end(request.headers['user-agent']),
  )
  await new Promise<void>((resolve) => server!.listen(0, '127.0.0.1', resolve))
  url = `https://localhost:${(server.address() as AddressInfo).port}/x`
})
afterAll(() => {
  server?.close()
  rmSync(folder, { recursive: true, force: true })
})

const applyModule = (module: string, args: object) =>
  runModule(
    findModule(module)!,
    args,
    { host: localHost(['dash']), controller: localController('/nowhere') },
    true,
  )

test('uri and get_url send a client certificate and the user agent', async () => {
  const clientOptions = {
    client_cert: cert,
    client_key: key,
    ca_path: cert,
    http_agent: 'one two',
    use_proxy: false,
  }
  expect((await applyModule('uri', { url, return_content: true, ...clientOptions })).fields.content).toBe(
    'one two',
  )
  const dest = join(folder, 'got')
  await applyModule('get_url', { url, dest, ...clientOptions })
  expect(readFileSync(dest, 'utf8')).toBe('one two')
  await expect(applyModule('uri', { url, ca_path: cert, use_proxy: false })).rejects.toThrow('failed')
})
