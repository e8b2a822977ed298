import { createHash } from 'node:crypto'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import type { AddressInfo, Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { getUrl } from '../../../../runner/modules/files/get-url.js'
import { RunStore } from '../../../../runner/modules/kit/run-store.js'
import { uri } from '../../../../runner/modules/network/uri.js'
import { Secret } from '../../../../runner/secrets/secret.js'
import { issue } from '../../../lab/k3s/src/pki/issue.js'
import { localController, runModule, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools } from '../../../support/tools.js'

needsTools('curl')

const dir = mkdtempSync(join(tmpdir(), 'tsplay-web-'))
const bytes = Buffer.from('a\0b\nc')
const sum = createHash('sha256').update(bytes).digest('hex')
let requests: string[] = []
let base: string
/** A URL that is reachable only through a proxy. */
const proxyOnlyUrl = 'http://no.such.invalid/file'
let httpsBase: string

/** The command lines of the download processes during a request. Every user of a host can read them. */
let capturedArguments = ''

const readProcessArguments = (): string =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, 'utf8')
      } catch {
        return ''
      }
    })
    // busybox's `timeout` from an earlier test may linger for another second.
    .filter((words) => (words.includes(dir) || words.startsWith('curl\0')) && !words.startsWith('timeout'))
    .join('\n')

const handleRequest: RequestListener = ({ url, headers }, response) => {
  if (url?.startsWith('/signed')) {
    capturedArguments = readProcessArguments()
    return response.end(bytes)
  }
  requests.push(`${url} ${headers.authorization ?? '-'} ${headers['x-a'] ?? '-'}`)
  if (url === '/sums') return response.end(`${'0'.repeat(64)}  other\n${sum}  ./file\n`)
  if (url === '/busy' && requests.length === 1) return response.writeHead(503).end()
  if (url === '/stalls' && requests.length === 1) return response.write('a part')
  if (url === '/busy' || url === '/stalls') return response.end(bytes)
  if (url === '/late') return response.write('a')
  if (url === '/file' || url === proxyOnlyUrl) return response.end(bytes)
  return response.writeHead(404).end()
}

const listen = async (server: Server) => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return (server.address() as AddressInfo).port
}
const servers: Server[] = []

beforeAll(async () => {
  const pair = issue({ commonName: '127.0.0.1', hosts: ['127.0.0.1'], days: 2 })
  writeFileSync(join(dir, 'cert'), pair.cert)
  const plain = createServer(handleRequest)
  const tls = createSecureServer(pair, handleRequest)
  servers.push(plain, tls)
  base = `http://127.0.0.1:${await listen(plain)}`
  httpsBase = `https://127.0.0.1:${await listen(tls)}`
})
beforeEach(() => {
  requests = []
  rmSync(join(dir, 'to'), { recursive: true, force: true })
  mkdirSync(join(dir, 'to'))
})
afterAll(() => {
  for (const server of servers) server.close()
  rmSync(dir, { recursive: true, force: true })
})

const get = (raw: object, apply = true, host = localHost(['dash'])) => {
  const context = { host, controller: localController('/nowhere') }
  return runModule(getUrl, { dest: join(dir, 'to/f'), timeout: 2, ...raw }, context as never, apply)
}
const basic = `Basic ${Buffer.from('u:p"\\w').toString('base64')}`
const login = { url_username: 'u', url_password: new Secret('p"\\w'), headers: { 'X-A': "it's $(id)" } }

test.each(['md5', 'sha1', 'sha224', 'sha384', 'sha512'])(
  'verifies a %s checksum on the host and on the controller',
  async (algorithm) => {
    const correctChecksum = `${algorithm}:${createHash(algorithm).update(bytes).digest('hex')}`
    const wrongChecksum = correctChecksum.replace(/[0-9a-f]/g, (digit, at) =>
      at > algorithm.length ? '0' : digit,
    )
    for (const via of ['host', 'controller']) {
      const downloadArgs = { via, url: `${base}/file`, dest: join(dir, 'to', via) }
      await expect(get({ ...downloadArgs, checksum: wrongChecksum })).rejects.toThrow(`${algorithm} is `)
      expect((await get({ ...downloadArgs, checksum: correctChecksum })).change).toBeDefined()
      expect((await get({ ...downloadArgs, checksum: correctChecksum })).change).toBeUndefined()
    }
    expect(readdirSync(join(dir, 'to'))).toEqual(['controller', 'host'])
  },
)

test.each(['md4:00', 'sha1:00', 'sha256', 'constructor:00'])('rejects the checksum %s', (checksum) =>
  expect(getUrl.args.safeParse({ url: base, dest: '/f', checksum }).success).toBe(false),
)

test.each(['host', 'controller'])(
  'via the %s: supports credentials, headers, a checksum URL and a directory as dest',
  async (via) => {
    expect((await get({ via, dest: join(dir, 'to'), url: `${base}/file`, ...login })).fields).toMatchObject({
      dest: join(dir, 'to/file'),
    })
    expect(readFileSync(join(dir, 'to/file'))).toEqual(bytes)
    expect(requests).toEqual([`/file ${basic} it's $(id)`])
    const checked = { url: `${base}/file`, via, checksum: `sha256:${base}/sums`, mode: '0640' }
    const other = checked.checksum.replace('127.0.0.1', 'localhost')
    requests = []
    expect((await get({ ...checked, ...login }, false)).change?.summary).toEqual([
      `create ${join(dir, 'to/f')}`,
    ])
    expect(requests).toEqual([`/sums ${basic} it's $(id)`])
    await get(checked)
    expect(statSync(join(dir, 'to/f')).mode & 0o777).toBe(0o640)
    expect((await get(checked)).change).toBeUndefined()
    requests = []
    await get({ ...checked, ...login, checksum: other })
    expect(requests[0]).toBe('/sums - -')
  },
)

test.each(['host', 'controller'])('via the %s: a failed download keeps the old file', async (via) => {
  writeFileSync(join(dir, 'to/f'), 'old')
  const notFound = await get({ url: `${base}/none`, via, force: true }).catch((e) => e)
  expect(notFound.message).toContain(`could not fetch ${base}/none`)
  expect(notFound.message).toContain('404')
  const badChecksum = await get({ url: `${base}/file`, via, checksum: `sha256:${'1'.repeat(64)}` }).catch(
    (e) => e,
  )
  expect(badChecksum.message).toContain(`sha256 is ${sum}, expected 1111`)
  if (via === 'controller') {
    const timedOut = await get({ url: `${base}/late`, via, force: true, timeout: 0.2 }).catch((e) => e)
    expect(timedOut.message).toBe(`could not fetch ${base}/late on the controller: no data for 0.2 s`)
  }
  expect(readdirSync(join(dir, 'to'))).toEqual(['f'])
  expect(readFileSync(join(dir, 'to/f'), 'utf8')).toBe('old')
})

describe('without curl', () => {
  needsTools('busybox', 'wget')
  const tools = join(dir, 'tools')
  const [busybox] = shells().filter(({ name }) => name === 'busybox')
  const env = { ...process.env, PATH: tools }
  const gnuHost = () => localHost(['/bin/sh'], env)
  const busyboxHost = () => localHost(busybox!.argv, busybox!.env)
  beforeAll(() => {
    mkdirSync(tools)
    for (const name of readdirSync('/usr/bin'))
      if (name !== 'curl') symlinkSync(`/usr/bin/${name}`, join(tools, name))
  })
  afterAll(() => busybox?.close())

  test.each([
    ['wget', gnuHost],
    ['busybox', busyboxHost],
  ])('%s supports credentials, headers and a checksum URL, and reports HTTP errors', async (_name, host) => {
    const file = { url: `${base}/file`, checksum: `sha256:${base}/sums` }
    await get({ ...file, ...login }, true, host())
    expect(readFileSync(join(dir, 'to/f'))).toEqual(bytes)
    expect(requests).toEqual([`/sums ${basic} it's $(id)`, `/file ${basic} it's $(id)`])
    const notFound = await get({ url: `${base}/none`, force: true }, true, host()).catch((e) => e)
    expect(notFound.message).toMatch(/could not fetch \S+\/none: .*404/)
    expect(readFileSync(join(dir, 'to/f'))).toEqual(bytes)
    expect(readdirSync(join(dir, 'to'))).toEqual(['f'])
  })

  test.each([
    ['curl', () => localHost(['dash'])],
    ['wget', gnuHost],
  ])('%s exposes neither the URL nor the password in the process list', async (program, host) => {
    await get({ url: `${base}/signed?token=S3cr3t-token`, force: true, ...login }, true, host())
    expect(readFileSync(join(dir, 'to/f'))).toEqual(bytes)
    expect(capturedArguments).toContain(program)
    expect(capturedArguments).not.toMatch(/S3cr3t-token|X-A|Authorization/)
    expect(capturedArguments).not.toContain(basic)
  })

  test('does not use a wget that cannot verify certificates when the download depends on TLS', async () => {
    const refused = await get({ url: `${httpsBase}/file` }, true, busyboxHost()).catch((e) => e)
    expect(refused.message).toContain('verifies no certificate')
    const sums = { url: `${base}/file`, checksum: `sha256:${httpsBase}/sums` }
    expect((await get(sums, true, busyboxHost()).catch((e) => e)).message).toContain(
      'verifies no certificate',
    )
    const args = { url: `${httpsBase}/file`, checksum: `sha256:${sum}`, ...login }
    expect((await get(args, true, busyboxHost()).catch((e) => e)).message).toContain(
      'verifies no certificate',
    )
    expect(requests).toEqual([])
    expect((await get({ url: `${httpsBase}/file` }, true, gnuHost()).catch((e) => e)).message).toMatch(
      /certificate/,
    )
    await get({ url: `${httpsBase}/file`, ca_path: join(dir, 'cert') }, true, gnuHost())
  })

  test.each(['HTTP_PROXY', 'http_proxy'])(
    '%s is honoured by curl, GNU wget and busybox wget',
    async (variable) => {
      const proxy = { [variable]: base, NO_PROXY: '', no_proxy: '' }
      const hosts = [
        localHost(['dash'], { ...process.env, ...proxy }),
        localHost(['/bin/sh'], { ...env, ...proxy }),
        localHost(busybox!.argv, { ...busybox!.env, ...proxy }),
      ]
      for (const host of hosts) await get({ url: proxyOnlyUrl, force: true }, true, host)
      expect(requests).toEqual(hosts.map(() => `${proxyOnlyUrl} - -`))
      for (const host of hosts)
        await expect(get({ url: proxyOnlyUrl, force: true, use_proxy: false }, true, host)).rejects.toThrow(
          /resolve|bad address/,
        )
      const runUri = (more: object) =>
        runModule(uri, { url: proxyOnlyUrl, ...more }, { host: hosts[0] } as never, true)
      expect((await runUri({})).fields.status).toBe(200)
      await expect(runUri({ use_proxy: false })).rejects.toThrow(/resolve/)
      expect(requests).toHaveLength(hosts.length + 1)
    },
  )
})

test('the controller downloads once for all hosts, and not at all if the host has the file', async () => {
  const file = {
    url: `${base}/file`,
    via: 'controller',
    checksum: `sha256:${sum}`,
    headers: { 'X-A': 'once' },
  }
  const host = { ...localHost(['dash']), store: new RunStore() }
  onTestFinished(() => host.store.close())
  for (const name of ['a', 'b', 'c']) await get({ ...file, dest: join(dir, 'to', name) }, true, host)
  host.store.close()
  await get({ ...file, dest: join(dir, 'to/a') }, true, host)
  expect(requests).toEqual(['/file - once'])
})

test('force replaces an existing file, and backup keeps the old one', async () => {
  writeFileSync(join(dir, 'to/f'), 'old')
  expect((await get({ url: `${base}/file` })).change).toBeUndefined()
  const { fields } = await get({ url: `${base}/file`, force: true, backup: true })
  expect(readFileSync(fields.backup_file as string, 'utf8')).toBe('old')
  // Downloading the same content again is not a change, and creates no second backup.
  const again = await get({ url: `${base}/file`, force: true, backup: true })
  expect(again.fields).toMatchObject({ changed: false })
  expect(again.fields).not.toHaveProperty('backup_file')
  expect(readdirSync(join(dir, 'to'))).toHaveLength(2)
})

test('verifies certificates, against ca_path if it is set', async () => {
  const refused = await get({ url: `${httpsBase}/file` }).catch((e) => e)
  expect(refused.message).toMatch(/certificate/)
  await get({ url: `${httpsBase}/file`, ca_path: join(dir, 'cert') })
  await get({ url: `${httpsBase}/file`, validate_certs: false, force: true })
  const runUri = (more: object) =>
    runModule(uri, { url: `${httpsBase}/file`, ...more }, { host: localHost(['dash']) } as never, true)
  expect((await runUri({}).catch((e) => e)).message).toMatch(/certificate/)
  expect((await runUri({ ca_path: join(dir, 'cert') })).fields).toMatchObject({ status: 200 })
  expect((await runUri({ validate_certs: false })).fields).toMatchObject({ status: 200 })
  expect((await runUri({ url: `${base}/late`, timeout: 1 }).catch((e) => e)).message).toContain('timed out')
})

test.each([
  [{ url: 'http://a/b', url_password: 'x' }, 'url_username'],
  [{ url: 'file:///a', via: 'controller' }, 'via'],
  [{ url: 'https://a/b', via: 'controller', ca_path: '/a' }, 'via'],
  [{ url: 'http://a/b', headers: { A: 'b\nC: d' } }, 'headers'],
  [{ url: 'http://[', via: 'host' }, 'url'],
])('rejects %j with an error on %s', (args, at) => {
  const { error } = getUrl.args.safeParse({ dest: '/f', ...args })
  expect(error?.issues.map(({ path }) => path[0])).toContain(at)
})

test.each(['busy', 'stalls'])('curl tries /%s again, and keeps only the last answer', async (name) => {
  await get({ url: `${base}/${name}`, via: 'host' })
  expect([requests.length, readFileSync(join(dir, 'to/f'))]).toEqual([2, bytes])
})

test('curl needs no access to the destination, which AppArmor may deny', async () => {
  const bin = mkdtempSync(join(dir, 'bin'))
  const confined = `#!/bin/sh
case $* in *${dir}/to/*) exit 23 ;; esac
[ -p /dev/stdout ] || exit 23
PATH=\${PATH#*:} exec curl "$@"
`
  writeFileSync(join(bin, 'curl'), confined, { mode: 0o755 })
  await get(
    { url: `${base}/file`, via: 'host' },
    true,
    localHost(['env', `PATH=${bin}:${process.env.PATH}`, 'dash']),
  )
  expect(readFileSync(join(dir, 'to/f'))).toEqual(bytes)
})
