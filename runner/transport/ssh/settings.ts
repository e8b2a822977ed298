import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type ConfigLine, ConnectError, type HostKeyPolicy, type Target } from '../transport.js'
import { type AlgorithmKind, applyList } from './algorithms.js'
import { evaluateConfig } from './config/evaluate.js'
import { toFlag, toPolicy, toSeconds } from './config/keywords.js'
import { type ConfigContext, hostNameOf, type Values } from './config/state.js'
import { expandPath, expandTokens, expandVariables, type TokenSource } from './config/tokens.js'

/** The resolved SSH settings of a host. The target's values override ssh_config, which overrides the defaults. */
export interface Settings {
  /** The name used in messages: the inventory name, or a jump host's name as configured. */
  readonly name: string
  readonly alias: string
  readonly address: string
  readonly port: number
  readonly user: string
  readonly password: Target['password']
  /** Private key files. `given` is true for configured keys and false for OpenSSH's default key files. */
  readonly identities: readonly { readonly file: string; readonly given: boolean }[]
  readonly certificates: readonly string[]
  readonly identitiesOnly: boolean
  /** The socket of the agent used for authentication. */
  readonly agent: string | undefined
  /** The socket of the agent to forward to the host. */
  readonly forwardAgent: string | undefined
  /** The authentication methods, in the order to try. */
  readonly methods: readonly LoginMethod[]
  readonly batchMode: boolean
  readonly hostKeyAlias: string | undefined
  /** The user's known_hosts files, checked before the global ones. New keys are added to the first. */
  readonly knownHostsFiles: readonly string[]
  readonly globalKnownHostsFiles: readonly string[]
  readonly hashKnownHosts: boolean
  /** RevokedHostKeys: a file of public keys that are rejected as host keys. */
  readonly revokedHostKeys?: string | undefined
  readonly hostKeyPolicy: HostKeyPolicy
  /** False if the user has set strict checking or BatchMode. */
  readonly mayAskForKey?: boolean
  readonly acceptedHostKeys?: Target['acceptedHostKeys']
  readonly algorithms: Readonly<Record<AlgorithmKind, string | undefined>>
  readonly connectTimeoutMs: number
  readonly connectionAttempts: number | undefined
  readonly keepaliveMs: number | undefined
  readonly keepaliveCount: number | undefined
  readonly family: 0 | 4 | 6
  readonly bindAddress: string | undefined
  readonly proxyCommand: string | undefined
  /** The jump hosts in order, as configured. */
  readonly jumps: readonly string[]
}

export type LoginMethod = 'publickey' | 'password' | 'keyboard-interactive'

const defaultTimeoutMs = 20_000
const defaultKeys = ['id_rsa', 'id_ecdsa', 'id_ecdsa_sk', 'id_ed25519', 'id_ed25519_sk']
/** `password` comes before keyboard-interactive, whose prompts may ask for anything. */
const defaultMethods: readonly LoginMethod[] = ['publickey', 'password', 'keyboard-interactive']

/** @throws ConnectError 'config' if ssh_config is invalid */
export function resolveSettings(target: Target, context: ConfigContext): Settings {
  const given = [...givenLines(target), ...(target.sshArgs ?? [])]
  const values = evaluateConfig(target.address, given, target.configFile, context)
  const firstValue = (keyword: string): string | undefined => values.get(keyword)?.[0]
  const flag = (keyword: string): boolean | undefined => toFlag(firstValue(keyword) ?? '')
  const algorithms = (kind: AlgorithmKind): string | undefined => {
    if (applyList(kind, firstValue(kind)).length > 0) return firstValue(kind)
    throw new ConnectError(
      'config',
      `tsplay supports no algorithm of ${kind} ${firstValue(kind)}`,
      `add one of ${applyList(kind, undefined).join(', ')}`,
    )
  }
  const beforeUser: TokenSource = {
    ...context,
    alias: target.address,
    address: hostNameOf({ values, alias: target.address }),
    port: Number(firstValue('port') ?? 22),
    user: '',
    hostKeyAlias: firstValue('hostkeyalias')?.toLowerCase(),
    jump: jumpsOf(values).at(-1) ?? '',
  }
  const tokens = { ...beforeUser, user: userOf(firstValue('user'), target, beforeUser) }
  const { address, port, user } = tokens
  const command = firstValue('proxycommand')
  return {
    name: target.name,
    alias: target.address,
    address,
    port,
    user,
    password: target.password,
    ...credentials(values, tokens),
    methods: methodsOf(values),
    batchMode: flag('batchmode') ?? false,
    hostKeyAlias: tokens.hostKeyAlias,
    ...knownHostsOf(values, tokens),
    hashKnownHosts: flag('hashknownhosts') ?? false,
    hostKeyPolicy: toPolicy(firstValue('stricthostkeychecking') ?? '') ?? 'strict',
    mayAskForKey:
      /^ask$/i.test(firstValue('stricthostkeychecking') ?? 'ask') &&
      !flag('batchmode') &&
      !target.demandsKnownKey,
    acceptedHostKeys: target.acceptedHostKeys,
    algorithms: {
      hostkeyalgorithms: algorithms('hostkeyalgorithms'),
      ciphers: algorithms('ciphers'),
      kexalgorithms: algorithms('kexalgorithms'),
      macs: algorithms('macs'),
    },
    ...timing(firstValue, target.connectTimeoutMs),
    family:
      ({ inet: 4, inet6: 6 }[firstValue('addressfamily')?.toLowerCase() ?? ''] as 4 | 6 | undefined) ?? 0,
    bindAddress: firstValue('bindaddress'),
    proxyCommand:
      command === undefined || command.toLowerCase() === 'none' ? undefined : expandTokens(command, tokens),
    jumps: jumpsOf(values),
  }
}

/** Resolves the user name. A user set on the target is used literally, without token expansion, like `ssh -l`. */
function userOf(user: string | undefined, target: Target, tokens: TokenSource): string {
  if (user === undefined) return tokens.login
  return target.user === undefined ? expandTokens(expandVariables(user), tokens) : user
}

/** Converts the target's settings to config lines, which take precedence over the files. */
function givenLines(target: Target): ConfigLine[] {
  const place = target.name
  const line = (keyword: string, ...words: readonly (string | number | undefined)[]): ConfigLine[] =>
    words.length === 0 || words[0] === undefined ? [] : [{ keyword, words: words.map(String), place }]
  const policy = target.hostKeyPolicy
  return [
    ...line('port', target.port),
    ...line('user', target.user),
    ...target.identityFiles.flatMap((file) => line('identityfile', file)),
    ...line('userknownhostsfile', ...(target.knownHostsFiles ?? [])),
    ...line(
      'stricthostkeychecking',
      policy && { strict: 'yes', 'accept-new': 'accept-new', off: 'no' }[policy],
    ),
  ]
}

function credentials(
  values: Values,
  tokens: TokenSource,
): Pick<Settings, 'identities' | 'certificates' | 'identitiesOnly' | 'agent' | 'forwardAgent'> {
  const agent = agentOf(values.get('identityagent')?.[0] ?? 'SSH_AUTH_SOCK', tokens)
  return {
    identities: identitiesOf(values.get('identityfile'), tokens),
    certificates: (values.get('certificatefile') ?? []).map((path) => expandPath(path, tokens)),
    identitiesOnly: toFlag(values.get('identitiesonly')?.[0] ?? '') ?? false,
    agent,
    forwardAgent: forwardedAgent(values.get('forwardagent')?.[0] ?? 'no', agent, tokens),
  }
}

function identitiesOf(
  configuredFiles: readonly string[] | undefined,
  tokens: TokenSource,
): Settings['identities'] {
  if (configuredFiles)
    return configuredFiles
      .filter((path) => path.toLowerCase() !== 'none')
      .map((path) => ({ file: expandPath(path, tokens), given: true }))
  return (
    defaultKeys
      .map((name) => ({ file: join(tokens.home, '.ssh', name), given: false }))
      // The public key file is enough if an agent has the private key.
      .filter(({ file }) => existsSync(file) || existsSync(`${file}.pub`))
  )
}

/** Resolves IdentityAgent: a socket path, a variable that contains one (`$NAME`, `SSH_AUTH_SOCK`), or `none`. */
function agentOf(value: string, tokens: TokenSource): string | undefined {
  if (value.toLowerCase() === 'none') return undefined
  const variable = value === 'SSH_AUTH_SOCK' ? value : /^\$(\w+)$/.exec(value)?.[1]
  return (variable ? process.env[variable] : expandPath(value, tokens)) || undefined
}

function forwardedAgent(value: string, agent: string | undefined, tokens: TokenSource): string | undefined {
  const flag = toFlag(value)
  return flag === undefined ? agentOf(value, tokens) : flag ? agent : undefined
}

function methodsOf(values: Values): LoginMethod[] {
  const isDisabled = (keyword: string): boolean => toFlag(values.get(keyword)?.[0] ?? '') === false
  const switches: Readonly<Record<LoginMethod, string>> = {
    publickey: 'pubkeyauthentication',
    password: 'passwordauthentication',
    'keyboard-interactive': 'kbdinteractiveauthentication',
  }
  const preferred = values.get('preferredauthentications')?.flatMap((word) => word.split(','))
  const wanted = preferred?.map((name) => name.trim()) ?? defaultMethods
  return wanted.filter(isLoginMethod).filter((method) => !isDisabled(switches[method]))
}

export function isLoginMethod(name: string): name is LoginMethod {
  return (defaultMethods as readonly string[]).includes(name)
}

function knownHostsOf(
  values: Values,
  tokens: TokenSource,
): Pick<Settings, 'knownHostsFiles' | 'globalKnownHostsFiles' | 'revokedHostKeys'> {
  const files = (keyword: string, defaults: readonly string[]): string[] =>
    (values.get(keyword) ?? defaults)
      .filter((path) => path.toLowerCase() !== 'none')
      .map((path) => expandPath(path, tokens))
  return {
    revokedHostKeys: files('revokedhostkeys', [])[0],
    knownHostsFiles: files('userknownhostsfile', ['~/.ssh/known_hosts', '~/.ssh/known_hosts2']),
    globalKnownHostsFiles: files('globalknownhostsfile', [
      '/etc/ssh/ssh_known_hosts',
      '/etc/ssh/ssh_known_hosts2',
    ]),
  }
}

/** ServerAliveInterval 0, OpenSSH's default, does not disable keepalives here, because a silent host would hang the run. */
function timing(
  firstValue: (keyword: string) => string | undefined,
  givenTimeoutMs: number | undefined,
): Pick<Settings, 'connectTimeoutMs' | 'connectionAttempts' | 'keepaliveMs' | 'keepaliveCount'> {
  const milliseconds = (keyword: string): number | undefined =>
    (toSeconds(firstValue(keyword) ?? '') || 0) * 1000 || undefined
  const count = (keyword: string): number | undefined => Number(firstValue(keyword) ?? 0) || undefined
  return {
    connectTimeoutMs: givenTimeoutMs ?? milliseconds('connecttimeout') ?? defaultTimeoutMs,
    connectionAttempts: count('connectionattempts'),
    keepaliveMs: milliseconds('serveraliveinterval'),
    keepaliveCount: count('serveralivecountmax'),
  }
}

function jumpsOf(values: Values): string[] {
  const value = values.get('proxyjump')?.[0] ?? 'none'
  return value.toLowerCase() === 'none' ? [] : value.split(',').map((hop) => hop.trim())
}
