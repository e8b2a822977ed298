import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir, userInfo } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { configFiles } from '../../../../../runner/transport/ssh/config/files.js'
import { matchCommands } from '../../../../../runner/transport/ssh/config/match-exec.js'
import { resolveSettings, type Settings } from '../../../../../runner/transport/ssh/settings.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-configurations-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** The files that the sample configurations include. */
const included: Readonly<Record<string, string>> = {
  orbstack:
    'Host orb\n  Hostname 127.0.0.1\n  Port 32222\n  User default\n  IdentityFile ~/.orbstack/ssh/id_ed25519\n',
  'fedora.d/50-redhat.conf':
    'Match final all\n\tGSSAPIAuthentication yes\n\tForwardX11Trusted yes\n\tHashKnownHosts yes\n',
  'config.d/10-web.conf': 'Host web\n  User deploy\n  Port 2022\n',
  'config.d/20-db.conf': 'Host db\n  User postgres\n  HostName db.example.com\n',
  'config.d/old/30-other.conf': 'Host *\n  User never\n',
}
for (const [name, text] of Object.entries(included)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
}

const configurations = readFileSync(join(import.meta.dirname, 'configurations.conf'), 'utf8')
  .split(/^=== /m)
  .slice(1)
  .flatMap((part) => {
    const [, name, hosts, config] = /^([^\n]*): ([^\n]*)\n(.*)$/s.exec(part)!
    return hosts!
      .split(' ')
      .map((host) => ({ name: name!, host, config: config!.replaceAll('FOLDER', folder) }))
  })

/** Set TSPLAY_SSH to compare against a different OpenSSH build. */
const program = process.env.TSPLAY_SSH ?? 'ssh'
const hasSsh = spawnSync(program, ['-V']).status === 0
if (!hasSsh) console.warn('skipped: ssh is not installed')

/** Runs `ssh -G` and returns a getter for each keyword's values. */
function resolveWithSsh(file: string, host: string): (keyword: string) => string[] {
  const { stdout, stderr, status } = spawnSync(program, ['-G', '-F', file, host], { encoding: 'utf8' })
  if (status !== 0) throw new Error(stderr)
  const lines = stdout.split('\n').map((line) => /^(\S+) (.*)$/.exec(line) ?? [])
  return (keyword) => lines.filter(([, name]) => name === keyword).map(([, , value = '']) => value)
}

/** Expands `~`, variables and tokens, which `ssh -G` leaves unexpanded in some values. */
function expanded(text: string, { address, alias, port, user }: Settings): string {
  const tokens: Readonly<Record<string, string>> = {
    '%': '%',
    d: homedir(),
    h: address,
    n: alias,
    p: String(port),
    r: user,
    u: userInfo().username,
  }
  return text
    .replace(/^~/, homedir())
    .replace(/\$\{(\w+)\}/g, (_, name: string) => process.env[name] ?? '')
    .replace(/%([%dhnpru])/g, (_, token: string) => tokens[token]!)
}

const yesNo = (value: boolean): string => (value ? 'yes' : 'no')
const first = (values: readonly string[]): string | undefined => values[0]

describe.skipIf(!hasSsh)('sample configurations resolve as with ssh -G', () => {
  it.each(configurations)('$name: $host', ({ host, config }) => {
    const file = join(folder, 'config')
    writeFileSync(file, config)
    const ssh = resolveWithSsh(file, host)
    const warnings: string[] = []
    const settings = resolveSettings(
      { name: host, connection: 'ssh', address: host, identityFiles: [], configFile: file },
      {
        files: configFiles(),
        home: homedir(),
        login: userInfo().username,
        matchExec: matchCommands(),
        warn: (text) => warnings.push(text),
      },
    )
    const paths = (keyword: string): string[] =>
      ssh(keyword)
        .filter((path) => path !== 'none')
        .map((path) => expanded(path, settings))
    const methods = { pubkey: 'publickey', password: 'password', kbdinteractive: 'keyboard-interactive' }
    const preferred = first(ssh('preferredauthentications'))?.split(',')
    const allowed = Object.entries(methods)
      .filter(([keyword]) => /^(yes|true)$/.test(first(ssh(`${keyword}authentication`)) ?? ''))
      .map(([, method]) => method)
    const given = settings.identities.filter((one) => one.given)
    const policies = { strict: /^(ask|true|yes)$/, 'accept-new': /^accept-new$/, off: /^(false|no|off)$/ }
    // The default path depends on the install prefix of ssh, so compare only explicit values.
    const setsGlobalFile = config.includes('GlobalKnownHostsFile')
    expect(warnings).toEqual([])
    expect({
      address: settings.address,
      port: String(settings.port),
      user: settings.user,
      jumps: settings.jumps.join(',').replace('ssh://', '') || undefined,
      proxyCommand: settings.proxyCommand,
      identities: given.map((one) => one.file),
      identitiesOnly: yesNo(settings.identitiesOnly),
      certificates: settings.certificates,
      methods: settings.methods.toSorted(),
      batchMode: yesNo(settings.batchMode),
      hostKeyAlias: settings.hostKeyAlias,
      knownHosts: settings.knownHostsFiles.join(' '),
      globalKnownHosts: setsGlobalFile ? settings.globalKnownHostsFiles.join(' ') : '',
      hashKnownHosts: yesNo(settings.hashKnownHosts),
      connectTimeout:
        settings.connectTimeoutMs === 20_000 ? 'none' : String(settings.connectTimeoutMs / 1000),
      connectionAttempts: String(settings.connectionAttempts ?? 1),
      keepalive: String((settings.keepaliveMs ?? 0) / 1000),
      keepaliveCount: String(settings.keepaliveCount ?? 3),
      family: { 0: 'any', 4: 'inet', 6: 'inet6' }[settings.family],
      bindAddress: settings.bindAddress,
    }).toEqual({
      address: first(ssh('hostname')),
      port: first(ssh('port')),
      user: first(ssh('user')),
      jumps: first(ssh('proxyjump')),
      proxyCommand: first(ssh('proxycommand').map((command) => expanded(command, settings))),
      identities: ssh('identityfile').length > 4 ? [] : paths('identityfile'),
      identitiesOnly: first(ssh('identitiesonly')),
      certificates: paths('certificatefile'),
      methods: allowed.filter((method) => preferred?.includes(method) ?? true).toSorted(),
      batchMode: first(ssh('batchmode')),
      hostKeyAlias: first(ssh('hostkeyalias')),
      knownHosts: first(ssh('userknownhostsfile')),
      globalKnownHosts: setsGlobalFile ? first(ssh('globalknownhostsfile')) : '',
      hashKnownHosts: first(ssh('hashknownhosts')),
      connectTimeout: first(ssh('connecttimeout')),
      connectionAttempts: first(ssh('connectionattempts')),
      // Debian's ssh defaults to 300 with BatchMode. tsplay has a different default, so compare only explicit values.
      keepalive: settings.keepaliveMs === undefined ? '0' : first(ssh('serveraliveinterval')),
      keepaliveCount: first(ssh('serveralivecountmax')),
      family: first(ssh('addressfamily')),
      bindAddress: first(ssh('bindaddress')),
    })
    expect(first(ssh('stricthostkeychecking'))).toMatch(policies[settings.hostKeyPolicy])
    const agent = first(ssh('identityagent')) ?? 'SSH_AUTH_SOCK'
    const variable = agent.replace(/^\$/, '')
    expect(settings.agent).toBe(
      agent === 'none'
        ? undefined
        : variable in process.env || /^\w+$/.test(variable)
          ? process.env[variable]
          : agent,
    )
    const forwarded = first(ssh('forwardagent'))!
    expect(settings.forwardAgent).toBe(
      { yes: settings.agent, no: undefined }[forwarded] ??
        (forwarded.startsWith('/') ? forwarded : undefined),
    )
  })
})
