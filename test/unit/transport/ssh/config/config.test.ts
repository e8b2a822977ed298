import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { configFiles } from '../../../../../runner/transport/ssh/config/files.js'
import { parseConfig } from '../../../../../runner/transport/ssh/config/lines.js'
import { matchCommands } from '../../../../../runner/transport/ssh/config/match-exec.js'
import { resolveSettings, type Settings } from '../../../../../runner/transport/ssh/settings.js'
import type { Target } from '../../../../../runner/transport/transport.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-config-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const login = userInfo().username
const hasSsh = spawnSync('ssh', ['-V']).status === 0
let fileCount = 0

function resolve(
  config: string,
  alias = 'web',
  overrides: Partial<Target> = {},
): { settings: Settings; file: string; warnings: string[] } {
  const file = join(folder, `config-${fileCount++}`)
  writeFileSync(file, config)
  const warnings: string[] = []
  const context = {
    files: configFiles(),
    home: homedir(),
    login,
    matchExec: matchCommands(),
    warn: (text: string) => warnings.push(text),
  }
  const target: Target = {
    name: alias,
    connection: 'ssh',
    address: alias,
    identityFiles: [],
    configFile: file,
    ...overrides,
  }
  return { settings: resolveSettings(target, context), file, warnings: warnings }
}

/** Resolves a config file with `ssh -G`. */
function resolveWithSsh(file: string, alias: string): (keyword: string) => string | undefined {
  const { stdout, stderr, status } = spawnSync('ssh', ['-G', '-F', file, alias], { encoding: 'utf8' })
  if (status !== 0) throw new Error(stderr)
  const lines = stdout.split('\n').map((line) => /^(\S+) (.*)$/.exec(line) ?? [])
  return (keyword) => {
    const values = lines.filter(([, name]) => name === keyword).map(([, , value]) => value)
    return values.length === 0 ? undefined : values.join(' ')
  }
}

const included = join(folder, 'included')
mkdirSync(included)
writeFileSync(join(included, '1.conf'), 'Port 2201\nHost db\n  User dba\n')
writeFileSync(join(included, '2.conf'), 'Host *\n  User second\n  IdentityFile ~/second\n')
writeFileSync(join(included, '.hidden.conf'), 'Port 9\n')

const samples: readonly (readonly [name: string, config: string])[] = [
  ['an empty config', ''],
  ['the first value wins', 'Host w*\n  Port 1001\nHost *\n  Port 1002\n  User all\n'],
  ['several patterns, one negated', 'Host * !web\n  User other\nHost a b w?b\n  User mine\n'],
  [
    'equals signs, quotes, comments, tabs',
    'Host=web # here\n\tUser = "two words"\n  Port=\t2022 # there\n#Port 1\n',
  ],
  ['mixed-case keywords and values', 'HOST web\n  HOSTNAME Web.Example\n  pOrT 2\n'],
  ['a HostName with tokens', 'HostName %h.example.%%net\n'],
  [
    'IdentityFile entries accumulate',
    'IdentityFile ~/a\nIdentityFile %d/b-%r-%p\nHost *\n  IdentityFile ~/a\n  IdentityFile /c\n',
  ],
  ['ProxyJump before ProxyCommand', 'ProxyJump a,me@b:23\nProxyCommand nc %h %p\n'],
  ['ProxyCommand before ProxyJump', 'ProxyCommand nc "%h" %p\nProxyJump a\n'],
  ['ProxyJump none before ProxyCommand', 'ProxyJump none\nProxyCommand nc %h %p\n'],
  ['Include with a glob inside a Host block', `Host web\n  Include ${included}/*.conf\nHost *\n  Port 3\n`],
  [
    'Include inside a Host block that does not match',
    `Host db\n  Include ${included}/*.conf\nHost *\n  Port 3\n`,
  ],
  ['Include with a character class', `Include ${included}/[0-1]*.conf\nPort 5\n`],
  ['Include with a negated character class', `Include ${included}/[!1].conf\nPort 5\n`],
  ['Include of a directory', `Include ${folder}/includ*\nPort 5\n`],
  ['PubkeyAuthentication with a value other than yes or no', 'PubkeyAuthentication unbound\nPort 5\n'],
  ['Include with a glob that matches no file', `Include ${included}/none-*\nPort 5\n`],
  [
    'Match host after HostName',
    'HostName real.example\nMatch host real.*\n  Port 6\nMatch host web\n  Port 7\n',
  ],
  [
    'Match originalhost and user',
    'User ann\nMatch originalhost web user ann,bob\n  Port 8\nMatch user !ann,*\n  User x\n',
  ],
  ['negated Match and Match localuser', `Match !host web\n  Port 1\nMatch localuser ${login}\n  Port 2\n`],
  ['Match all', 'Match all\n  Port 9\n'],
  [
    'Match final',
    'HostName real.example\nMatch final host real.*\n  User late\n  Port 11\nHost web\n  User early\n',
  ],
  [
    'Host in the final pass',
    'Host web\n  HostName real.example\nHost real.example\n  Port 12\nMatch final\n  User f\n',
  ],
  [
    'timeouts, intervals and retry counts',
    'ConnectTimeout 1m30\nServerAliveInterval 2m\nServerAliveCountMax 7\nConnectionAttempts 4\n',
  ],
  [
    'known_hosts options',
    'UserKnownHostsFile ~/k1 "/k 2"\nGlobalKnownHostsFile /g\nHostKeyAlias Alias\nHashKnownHosts yes\n',
  ],
  [
    'miscellaneous connection options',
    'IdentitiesOnly true\nAddressFamily INET6\nBindAddress 127.0.0.2\nForwardAgent no\n',
  ],
  ['IgnoreUnknown', 'IgnoreUnknown UseKey*\nUseKeychain yes\nPort 13\n'],
  [
    'options that tsplay does not use',
    'SendEnv LANG LC_*\nControlMaster auto\nLocalForward 1 localhost:2\nPort 14\n',
  ],
]

describe.skipIf(!hasSsh)('agreement with ssh -G', () => {
  it.each(samples)('%s', (_, config) => {
    const { settings, file } = resolve(config)
    const ssh = resolveWithSsh(file, 'web')
    const yesNo = (value: boolean): string => (value ? 'yes' : 'no')
    const home = (paths: readonly string[]): string =>
      paths.map((path) => path.replace(/^~/, homedir())).join(' ')
    expect({
      hostname: settings.address.toLowerCase(),
      port: String(settings.port),
      user: settings.user,
      proxyjump: settings.jumps.join(',') || undefined,
      identitiesonly: yesNo(settings.identitiesOnly),
      hashknownhosts: yesNo(settings.hashKnownHosts),
      hostkeyalias: settings.hostKeyAlias,
      batchmode: yesNo(settings.batchMode),
      connectionattempts: String(settings.connectionAttempts ?? 1),
      serveraliveinterval: String((settings.keepaliveMs ?? 0) / 1000),
      connecttimeout:
        settings.connectTimeoutMs === 20_000 ? 'none' : String(settings.connectTimeoutMs / 1000),
      addressfamily: { 0: 'any', 4: 'inet', 6: 'inet6' }[settings.family],
      bindaddress: settings.bindAddress,
    }).toEqual({
      hostname: ssh('hostname')?.toLowerCase(),
      port: ssh('port'),
      user: ssh('user'),
      proxyjump: ssh('proxyjump'),
      identitiesonly: ssh('identitiesonly'),
      hashknownhosts: ssh('hashknownhosts'),
      hostkeyalias: ssh('hostkeyalias'),
      batchmode: ssh('batchmode'),
      connectionattempts: ssh('connectionattempts'),
      serveraliveinterval: ssh('serveraliveinterval'),
      connecttimeout: ssh('connecttimeout'),
      addressfamily: ssh('addressfamily'),
      bindaddress: ssh('bindaddress'),
    })
    if (config.includes('IdentityFile'))
      expect(settings.identities.map(({ file: path }) => path).join(' ')).toBe(
        home((ssh('identityfile') ?? '').split(' '))
          .replaceAll('%d', homedir())
          .replaceAll('%r', settings.user)
          .replaceAll('%p', String(settings.port)),
      )
    if (config.includes('UserKnownHostsFile'))
      expect(settings.knownHostsFiles.join(' ')).toBe(home((ssh('userknownhostsfile') ?? '').split(' ')))
    if (config.startsWith('ProxyCommand'))
      expect(settings.proxyCommand).toBe(
        ssh('proxycommand')!.replace('%h', 'web').replace('%p', String(settings.port)),
      )
  })
})

describe('ssh_config', () => {
  it("is overridden by the target's settings, and the target's identity files come first", () => {
    const { settings } = resolve('Port 1\nUser u\nIdentityFile /b\nStrictHostKeyChecking no\n', 'web', {
      port: 2,
      user: 'me',
      identityFiles: ['/a'],
      hostKeyPolicy: 'strict',
      connectTimeoutMs: 300,
    })
    expect(settings).toMatchObject({ port: 2, user: 'me', hostKeyPolicy: 'strict', connectTimeoutMs: 300 })
    expect(settings.identities.map(({ file }) => file)).toEqual(['/a', '/b'])
  })

  it('orders and disables authentication methods', () => {
    const methods = (config: string): readonly string[] => resolve(config).settings.methods
    expect(methods('')).toEqual(['publickey', 'password', 'keyboard-interactive'])
    expect(methods('PreferredAuthentications keyboard-interactive,hostbased,publickey\n')).toEqual([
      'keyboard-interactive',
      'publickey',
    ])
    expect(methods('PubkeyAuthentication no\nPasswordAuthentication no\n')).toEqual(['keyboard-interactive'])
  })

  it.each([
    ['Host web\n  Port many\n', /:2: port takes a port, not 'many'/],
    ['StrictHostKeyChecking perhaps\n', /:1: stricthostkeychecking takes yes, no, ask or accept-new/],
    ['IdentitiesOnly\n', /:1: identitiesonly has no value/],
    ['User "open\n', /:1: a quote is not closed/],
    ['Match localnetwork here\n', /:1: Match localnetwork takes networks, not 'here'/],
    ['Match colour red\n', /:1: Match colour is not supported/],
    ['Match host\n', /:1: Match host has no value/],
    ['Host\n', /:1: host has no value/],
    ['Host web\n  RefuseConnection "it has moved"\n', /:2: RefuseConnection: it has moved/],
    ['BindInterface wg0\n', /:1: bindinterface is not supported/],
    ['KnownHostsCommand /bin/keys\n', /:1: knownhostscommand is not supported/],
    ['ProxyUseFdpass yes\nProxyCommand nc -F %h %p\n', /:1: proxyusefdpass is not supported/],
    ['CanonicalizeHostname yes\nCanonicalDomains example.com\n', /:1: canonicalizehostname is not/],
    ['KexAlgorithms sntrup761x25519-sha512\n', /no algorithm of kexalgorithms sntrup/],
    ['Ciphers -*\n', /no algorithm of ciphers/],
  ])('rejects %j', (config, message) => {
    expect(() => resolve(config)).toThrow(message)
  })

  it.each([
    'Host other\n  RefuseConnection gone\n',
    'Host web\n  KnownHostsCommand none\nHost *\n  KnownHostsCommand /bin/keys\n',
    'CanonicalizeHostname yes\nCanonicalDomains example.com\nHostName 192.0.2.1\n',
    'ProxyUseFdpass yes\nChannelTimeout session=5m\n',
    'HostKeyAlgorithms ssh-ed25519*\n',
    'HostKeyAlgorithms ssh-ed25519-cert-v01@openssh.com\n',
  ])('accepts %j, which tsplay can follow', (config) => {
    expect(resolve(config).warnings).toEqual([])
  })

  it('does not run Match exec if an earlier criterion fails', () => {
    const markerFile = join(folder, 'never')
    const config = `Match host other exec "touch ${markerFile}"\n  Port 1\n`
    expect([resolve(config).settings.port, existsSync(markerFile)]).toEqual([22, false])
    expect([resolve(config, 'other').settings.port, existsSync(markerFile)]).toEqual([1, true])
  })

  it('runs each Match exec command only once', () => {
    const count = join(folder, 'count')
    const config = `Match exec "echo x >>${count}; test %h = real"\n  Port 1\n`
    const { settings } = resolve(`HostName real\n${config}${config}`)
    expect([settings.port, readFileSync(count, 'utf8')]).toEqual([1, 'x\n'])
  })

  it.each([
    ['Match localnetwork 127.0.0.0/8\n  Port 1\n', 1],
    ['Match localnetwork 198.51.100.0/24,2001:db8:1::/48\n  Port 1\n', 22],
    ['Match version OpenSSH_10.*\n  Port 1\n', 1],
    ['Match command "git *"\n  Port 1\n', 22],
    ['Match sessiontype exec\n  Port 1\n', 1],
    ['Host web\n  Tag a\nMatch tagged a\n  Port 1\n', 1],
    ['Host db\n  Tag a\nMatch tagged a\n  Port 1\n', 22],
  ])('supports the Match criteria of OpenSSH 9.4 and later: %j', (config, port) => {
    expect(resolve(config).settings.port).toBe(port)
  })

  it('expands variables and tokens in User, but not in a user from the inventory', () => {
    expect(resolve(`User %u-%h-\${HOME}\n`).settings.user).toBe(`${login}-web-${process.env.HOME}`)
    expect(resolve('Port 1\n', 'web', { user: '%u' }).settings.user).toBe('%u')
  })

  it('rejects a missing file of -F, and expands its ~/', () => {
    expect(() => resolve('', 'web', { configFile: '~/tsplay-missing' })).toThrow(
      `${homedir()}/tsplay-missing does not exist`,
    )
  })

  it('expands environment variables in Include', () => {
    vi.stubEnv('INCLUDED', included)
    onTestFinished(() => void vi.unstubAllEnvs())
    expect(resolve(`Include \${INCLUDED}/1.conf\n`).settings.port).toBe(2201)
  })

  it('rejects a recursive Include', () => {
    const loop = join(folder, 'loop')
    writeFileSync(loop, `Include ${loop}\n`)
    expect(() => resolve(`Include ${loop}\n`)).toThrow(/too many levels of Include/)
  })

  it('reads each file only once for all hosts', () => {
    const file = join(folder, 'once')
    writeFileSync(file, 'Port 1\n')
    const context = {
      files: configFiles(),
      home: homedir(),
      login,
      matchExec: matchCommands(),
      warn: () => undefined,
    }
    const port = (): number =>
      resolveSettings(
        { name: 'a', connection: 'ssh', address: 'a', identityFiles: [], configFile: file },
        context,
      ).port
    expect(port()).toBe(1)
    writeFileSync(file, 'Port 2\n')
    expect(port()).toBe(1)
  })

  it('splits words as ssh does', () => {
    const [line] = parseConfig(String.raw`UserKnownHostsFile "a b" 'c d' e\ f "g\"h" # not this`, 'f')
    expect(line?.words).toEqual(['a b', 'c d', 'e f', 'g"h'])
  })
})

it('keeps the case of the interface in an IPv6 address', () => {
  expect(resolve('HostName FE80::1%%enP2p1s0').settings.address).toBe('fe80::1%enP2p1s0')
  expect(resolve('', 'fe80::1%enP2p1s0').settings.address).toBe('fe80::1%enP2p1s0')
})
