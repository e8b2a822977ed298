import { execFileSync } from 'node:child_process'
import { createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { k3sCaChangesModule } from '../../../../roles/k3s_certificates/library/k3s_ca_changes.js'
import { k3sBeginsCheckingChain } from '../../../../roles/k3s_upgrade/functions/authority.js'
import { kubeCaFilesModule } from '../../../../roles/kube_cluster/library/kube_ca_files.js'
import type { HostFile, Layout } from '../../../../roles/lib/pki/authorities.js'
import { checkCaHash, formatToken, parseToken } from '../../../lab/k3s/src/core/tokens.js'
import { issue, type Pair } from '../../../lab/k3s/src/pki/issue.js'
import { needsTools } from '../../../support/tools.js'

const tempDir = mkdtempSync(join(tmpdir(), 'tsplay-cas-'))
afterAll(() => rmSync(tempDir, { recursive: true }))

const ca = (commonName: string, issuer?: Pair, more = {}): Pair =>
  issue({ commonName, days: 30, isCa: true, ...(issuer && { ca: issuer }), ...more })
const root = ca('root')
const intermediate = ca('middle', root)
const [api, etcd] = [ca('api', intermediate), ca('etcd', root)]

type Files = Record<string, string | Buffer | undefined>
const pair = (name: string, { cert, key }: Pair): Files => ({ [`${name}.crt`]: cert, [`${name}.key`]: key })
const good: Files = {
  ...pair('root-ca', root),
  'intermediate-ca.pem': intermediate.cert,
  ...pair('ca', api),
  ...pair('etcd/ca', etcd),
}
const layout: Layout = {
  dir: '/pki',
  names: ['ca', 'etcd/ca'],
  chains: true,
  service_key: 'sa.key',
  service_public_key: 'sa.pub',
  advice: 'Advice',
}

async function read(changed: Files, { chains = true, present = '', folder = '' } = {}) {
  const base = mkdtempSync(join(tempDir, 'case-'))
  for (const [name, content] of Object.entries({ ...good, ...changed })) {
    const path = join(base, 'pki', folder, name)
    mkdirSync(dirname(path), { recursive: true })
    if (content !== undefined) writeFileSync(path, content)
  }
  const args = kubeCaFilesModule.args.parse({
    source: { dir: 'pki', base, layout: { ...layout, chains } },
    present,
    with_keys: true,
  })
  const { fields } = await kubeCaFilesModule.run(args, { host: 's1', files: { readFile } } as never)
  const { files, warnings } = fields as { files: HostFile[]; warnings: string[] }
  return { warnings, files: Object.fromEntries(files.map(({ dest, content }) => [dest, content])) }
}

it('installs only the CAs and their keys, dropping other content of the files', async () => {
  const { files, warnings } = await read({
    'ca.crt': `text\n${api.cert}${root.key}${intermediate.cert}${root.cert}`,
    'ca.key': api.key + root.key,
  })
  expect(Object.keys(files)).toEqual(['/pki/ca.crt', '/pki/ca.key', '/pki/etcd/ca.crt', '/pki/etcd/ca.key'])
  expect(files['/pki/ca.crt']).toBe(api.cert + intermediate.cert + root.cert)
  expect(files['/pki/ca.key']).toBe(createPrivateKey(api.key).export({ type: 'sec1', format: 'pem' }))
  expect(warnings).toEqual([])
})

/** A root as a plain `openssl req -x509` makes it: a CA without any key usage. */
function plainRoot(): Pair {
  const words = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=plain -keyout -'
  const [key, cert] = execFileSync('openssl', words.split(' '), { encoding: 'utf8', stdio: 'pipe' }).split(
    /(?=-----BEGIN CERT)/,
  )
  return { key: key!, cert: cert! }
}

it('reports a chain of the API that current versions of k3s ignore', async () => {
  needsTools('openssl')
  const plain = plainRoot()
  const below = ca('api', plain)
  const files = { ...pair('root-ca', plain), ...pair('ca', below), ...pair('etcd/ca', ca('etcd', plain)) }
  const chain = below.cert + plain.cert
  expect((await read(files)).warnings).toEqual([])
  expect(String((await read({ ...files, 'ca.crt': chain })).warnings)).toMatch(
    /'CN=plain' without the key usage keyCertSign/,
  )
  expect(String((await read({ 'ca.crt': api.cert + intermediate.cert })).warnings)).toMatch(
    /does not end with its root/,
  )

  const given = (next: string) => ({ files: [{ name: 'server-ca.crt', next, present: root.cert }] })
  const unusable = async (next: string) =>
    (await k3sCaChangesModule.run(given(next), {} as never)).fields!.unusable
  expect(await unusable(chain)).toMatch(/keyCertSign/)
  expect(await unusable(etcd.cert + root.cert)).toBeNull()

  // The stand-in has the rule of k3s.
  const token = parseToken(formatToken(chain, 'node', 'x'))
  expect(() => checkCaHash(token, chain, 'v1.34.11+k3s1')).not.toThrow()
  expect(() => checkCaHash(token, chain, 'v1.34.12+k3s1')).toThrow('unknown authority')
})

it.each([
  ['v1.34.11+k3s1', 'v1.34.12+k3s1', true],
  ['v1.36.4+k3s1', 'v1.37.0+k3s1', false],
  ['v1.36.5+k3s1', 'v1.37.4+k3s1', false],
  ['v1.37.0+k3s1', 'v1.38.0+k3s1', true],
])('an upgrade from %s to %s begins to check that chain: %s', (from, to, expected) => {
  expect(k3sBeginsCheckingChain(from, to)).toBe(expected)
})

it('accepts a tls subdirectory, CRLF, a BOM and UTF-16', async () => {
  const files = {
    'ca.crt': `\ufeff${api.cert.replaceAll('\n', '\r\n')}`,
    'ca.key': Buffer.from(`\ufeff${api.key}`, 'utf16le'),
  }
  expect(await read(files, { folder: 'tls' })).toEqual(await read({}))
})

it('warns about a chain in a client CA, and drops chains if the layout disallows them', async () => {
  const files = { 'etcd/ca.crt': etcd.cert + root.cert }
  expect((await read(files)).warnings).toEqual([
    expect.stringContaining('the issuers in etcd/ca.crt are trusted'),
  ])
  expect(await read(files, { chains: false })).toEqual(await read({}))
})

it('derives the public key for service accounts', async () => {
  const { key } = ca('tokens')
  expect((await read({ 'sa.key': key })).files['/pki/sa.pub']).toBe(
    createPublicKey(key).export({ type: 'spki', format: 'pem' }),
  )
})

const pkcs8 = { type: 'pkcs8', format: 'pem' } as const
const leaf = ca('leaf', root, { isCa: false })

it.each<[string, Files, RegExp]>([
  [
    'missing files',
    { 'root-ca.crt': undefined, 'etcd/ca.key': undefined },
    /missing: root-ca.crt, etcd\/ca.key$/,
  ],
  ['the key of another CA', { 'ca.key': etcd.key }, /ca.key is not the key of 'CN=api'/],
  ['a missing intermediate', { 'intermediate-ca.pem': undefined }, /ca.crt has no chain to root-ca.crt/],
  ['another root with the same name', { 'root-ca.crt': ca('root').cert }, /ca.crt has no chain/],
  ['a self-signed CA', pair('ca', ca('own')), /ca.crt has no chain/],
  ['an intermediate as the root', { 'root-ca.crt': intermediate.cert }, /root-ca.crt is not a root CA/],
  ['the root as a CA', pair('ca', root), /ca.key is the key of the root/],
  ['the root key as the service account key', { 'sa.key': root.key }, /sa.key is the key of the root/],
  ['one key for two CAs', pair('etcd/ca', api), /ca.key and etcd\/ca.key are the same key/],
  ['a certificate that is not a CA', pair('ca', leaf), /'CN=leaf' is not a CA/],
  [
    'an expired intermediate',
    { 'intermediate-ca.pem': ca('middle', root, { key: intermediate.key, days: 0 }).cert },
    /'CN=middle' expired on/,
  ],
  ['a file that is not PEM', { 'ca.crt': 'text' }, /ca.crt has no certificate in PEM/],
  [
    'a damaged certificate',
    { 'ca.crt': api.cert.replace(/\n.*\n/, '\n') },
    /ca.crt has a damaged certificate/,
  ],
  [
    'a key with a passphrase',
    { 'ca.key': createPrivateKey(api.key).export({ ...pkcs8, cipher: 'aes-128-cbc', passphrase: 'word' }) },
    /ca.key has a passphrase/,
  ],
  [
    'an Ed25519 key',
    { 'ca.key': generateKeyPairSync('ed25519').privateKey.export(pkcs8) },
    /ca.key must be an RSA key/,
  ],
])('rejects %s', async (_, files, message) => {
  await expect(read(files)).rejects.toThrow(message)
})

it('rejects a chain that exceeds the path length of the root', async () => {
  needsTools('openssl')
  writeFileSync(join(tempDir, 'root.key'), root.key)
  const limited = (length: number) => {
    const words = `req -x509 -key root.key -subj /CN=root -config /dev/null -addext basicConstraints=critical,CA:true,pathlen:${length}`
    return read({ 'root-ca.crt': execFileSync('openssl', words.split(' '), { cwd: tempDir }) })
  }
  await expect(limited(1)).rejects.toThrow(
    /ca.crt: 'CN=root' has pathlen:1, but the chain has 2 CAs below it/,
  )
  await limited(2)
})

it('accepts a server with the same CAs, and reports CAs that differ', async () => {
  await read({}, { present: `== ca\n${api.cert}${root.cert}` })
  await expect(read({}, { present: `== ca\n${api.cert}== etcd/ca\n${root.cert}` })).rejects.toThrow(
    /s1 already has other CAs in \/pki \(etcd\/ca.crt\).*Advice$/,
  )
})
