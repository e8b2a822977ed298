import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { shellNames } from '../../lab/modules/shells.js'
import { selfSigned } from '../../real/kubeadm/oci.js'
import { localController, runModule, shellNamed, shells } from '../../support/cases.js'
import { findModule } from '../../support/library.js'
import { localHost } from '../../support/local-host.js'
import { needsTools, pathOf } from '../../support/tools.js'

// These cases test both clients, with TLS. The scenario offsite-etcd has a real S3 server, which checks the signatures.
const dir = mkdtempSync(join(tmpdir(), 'tsplay-bucket-'))
const page = (name: string, rest = '') =>
  `<ListBucketResult><Contents><Key>f/${name}</Key><Size>4</Size></Contents>${rest}</ListBucketResult>`
const error = (code: string) => `<Error><Code>${code}</Code><AWSAccessKeyId>PLANTED</AWSAccessKeyId></Error>`

needsTools('openssl')
const tls = pathOf('openssl') ? await selfSigned(dir, 'IP:127.0.0.1') : undefined
const server = createServer(tls ?? {}, ({ url }, response) => {
  const { pathname, searchParams } = new URL(url!, 'https://bucket')
  const second = searchParams.get('continuation-token') === 'a+/='
  if (pathname === '/b')
    response.end(second ? page('two') : page('one', '<NextContinuationToken>a+/=</NextContinuationToken>'))
  else if (pathname === '/b/f/one%20%5B1%5D') response.end('data')
  else if (pathname === '/b/f/one') response.writeHead(206, { 'X-Amz-Meta-K3s-Cluster-Id': 'own' }).end('d')
  else if (pathname === '/b/f/two') response.end('data')
  else if (pathname === '/b/f/cut')
    response.writeHead(200, { 'content-length': 9 }).write('data', () => response.destroy())
  else if (pathname === '/portal') response.end('<html>Sign in</html>')
  else if (pathname !== '/silent') response.writeHead(403).end(error('InvalidAccessKeyId'))
})
await once(server.listen(0, '127.0.0.1'), 'listening')

const settings = {
  endpoint: `127.0.0.1:${(server.address() as AddressInfo).port}`,
  'endpoint-ca': join(dir, 'ca.pem'),
  'access-key': 'k',
  'secret-key': 's',
  bucket: 'b',
  folder: 'f',
  proxy: 'none',
}

function pathWith(...programs: string[]): string {
  const bin = mkdtempSync(join(dir, 'bin'))
  for (const name of ['base64', 'cat', 'dd', 'head', 'mv', 'rm', 'tail', 'wc', ...programs])
    symlinkSync(pathOf(name) ?? name, join(bin, name))
  return bin
}

needsTools('curl')
const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
  server.close().closeAllConnections()
  rmSync(dir, { recursive: true })
})

describe.each(shellNames)('under %s', (shell) => {
  describe.each([
    ['with curl', pathWith('curl')],
    ['without curl', pathWith()],
  ])('%s', (_, PATH) => {
    const { argv, env } = shellNamed(available, shell)
    const host = localHost(['env', `PATH=${PATH}`, pathOf(argv[0]!) ?? shell, ...argv.slice(1)], env)
    const run = async (module: string, more: object, args: object = {}) =>
      (
        await runModule(
          findModule(module)!,
          { settings: { ...settings, ...more }, ...args },
          { host, controller: localController(dir) },
          true,
        )
      ).fields

    it.each([
      ['a file of the CA', {}],
      ['the CA in base64', { 'endpoint-ca': tls?.cert.toString('base64') }],
      ['no verification', { 'endpoint-ca': null, 'skip-ssl-verify': true }],
    ])('k3s_bucket_list reads all pages, with %s', async (_, more) => {
      expect(await run('k3s_bucket_list', more)).toMatchObject({
        objects: [{ name: 'one' }, { name: 'two' }],
        problem: null,
      })
    })

    it('k3s_bucket_list leaves out the uploads of a cluster', async () => {
      expect(await run('k3s_bucket_list', {}, { except_cluster: 'own' })).toMatchObject({
        objects: [{ name: 'two' }],
      })
    })

    it.each([
      [{ bucket: 'denied' }, /403 InvalidAccessKeyId/],
      [{ bucket: 'portal' }, /not a listing/],
      [{ 'endpoint-ca': null }, /certificate/],
      [{ 'endpoint-ca': '/missing' }, /etcd-s3-endpoint-ca/],
      [{ endpoint: `https://${settings.endpoint}` }, /without a scheme/],
    ])('k3s_bucket_list gives the cause instead of a list: %j', async (more, cause) => {
      const { objects, problem } = await run('k3s_bucket_list', more)
      expect([objects, problem]).toEqual([null, expect.stringMatching(cause)])
      expect(problem).not.toMatch(/PLANTED|X-Amz/)
    })

    if (shell === shellNames[0])
      it('k3s_bucket_list gives up on a silent server', async () => {
        expect(await run('k3s_bucket_list', { bucket: 'silent' }, { timeout: 1 })).toMatchObject({
          objects: null,
        })
      })

    it('k3s_bucket_download writes a private file, and nothing after a failure', async () => {
      const target = join(mkdtempSync(join(dir, 'target')), 's3')
      mkdirSync(target)
      const download = (name: string) => run('k3s_bucket_download', {}, { name, dest: join(target, name) })
      expect((await download('denied')).problem).toContain('403 InvalidAccessKeyId')
      expect((await download('cut')).problem).toContain('s3://b/f')
      expect(readdirSync(target)).toEqual([])
      expect((await download('one [1]')).problem).toBe(null)
      const file = join(target, 'one [1]')
      expect([readdirSync(target), readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([
        ['one [1]'],
        'data',
        0o600,
      ])
    })
  })
})
