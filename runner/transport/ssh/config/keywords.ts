import { sumBy } from '../../../sum.js'

/** The value type of a supported ssh_config(5) keyword. */
export type Kind =
  | 'text'
  | 'list'
  | 'paths'
  | 'flag'
  | 'port'
  | 'seconds'
  | 'count'
  | 'policy'
  | 'family'
  | 'command'
  | 'algorithms'
  | 'agent'

/** The supported keywords, in lowercase. identityfile and certificatefile accumulate; for the others, the first value wins. */
export const supportedKeywords: Readonly<Record<string, Kind>> = {
  addressfamily: 'family',
  batchmode: 'flag',
  bindaddress: 'text',
  certificatefile: 'text',
  ciphers: 'algorithms',
  connectionattempts: 'count',
  connecttimeout: 'seconds',
  forwardagent: 'agent',
  globalknownhostsfile: 'paths',
  hashknownhosts: 'flag',
  hostkeyalgorithms: 'algorithms',
  hostkeyalias: 'text',
  hostname: 'text',
  identitiesonly: 'flag',
  identityagent: 'agent',
  identityfile: 'text',
  ignoreunknown: 'list',
  kbdinteractiveauthentication: 'flag',
  kexalgorithms: 'algorithms',
  macs: 'algorithms',
  passwordauthentication: 'flag',
  port: 'port',
  preferredauthentications: 'list',
  proxycommand: 'command',
  proxyjump: 'text',
  pubkeyauthentication: 'flag',
  revokedhostkeys: 'text',
  serveralivecountmax: 'count',
  serveraliveinterval: 'seconds',
  stricthostkeychecking: 'policy',
  tag: 'text',
  user: 'text',
  userknownhostsfile: 'paths',
}

/** Maps deprecated keywords to their current names. */
const aliases: Readonly<Record<string, string>> = {
  challengeresponseauthentication: 'kbdinteractiveauthentication',
  dsaauthentication: 'pubkeyauthentication',
  hostbasedkeytypes: 'hostbasedacceptedalgorithms',
  identityfile2: 'identityfile',
  skeyauthentication: 'kbdinteractiveauthentication',
  tisauthentication: 'kbdinteractiveauthentication',
}

/** Keywords that are ignored silently, because they do not affect running scripts or only tune OpenSSH itself. */
const ignorable = new Set(
  `addkeystoagent casignaturealgorithms channeltimeout checkhostip clearallforwardings compression controlmaster
  controlpath controlpersist dynamicforward enableescapecommandline enablesshkeysign escapechar exitonforwardfailure
  fingerprinthash forkafterauthentication forwardx11 forwardx11timeout forwardx11trusted gatewayports
  cipher compressionlevel gssapiauthentication gssapiclientidentity gssapidelegatecredentials gssapikexalgorithms gssapikeyexchange gssapirenewalforcesrekey
  gssapiserveridentity gssapitrustdns hostbasedacceptedalgorithms hostbasedauthentication ipqos
  kbdinteractivedevices keepalive localcommand localforward loglevel logverbose nohostauthenticationforlocalhost
  numberofpasswordprompts obscurekeystroketiming permitlocalcommand permitremoteopen pkcs11provider protocol
  pubkeyacceptedalgorithms pubkeyacceptedkeytypes rekeylimit remotecommand remoteforward
  requesttty requiredrsasize rsaauthentication securitykeyprovider sendenv sessiontype setenv smartcarddevice stdinnull
  streamlocalbindmask streamlocalbindunlink syslogfacility tcpkeepalive tunnel tunneldevice updatehostkeys
  useprivilegedport usekeychain useroaming verifyhostkeydns versionaddendum visualhostkey warnweakcrypto xauthlocation`.split(
    /\s+/,
  ),
)

/** Unsupported keywords that affect routing or trust. A host that they apply to is not connected. */
const unsupported = new Set(
  `bindinterface canonicaldomains canonicalizefallbacklocal canonicalizehostname canonicalizemaxdots
  canonicalizepermittedcnames knownhostscommand proxyusefdpass refuseconnection`.split(/\s+/),
)

/** Classifies a keyword as `honoured`, `ignorable` (safe to skip), `missed` (valid in ssh but unsupported) or `unknown`. */
export function classifyKeyword(keyword: string): 'honoured' | 'ignorable' | 'missed' | 'unknown' {
  if (Object.hasOwn(supportedKeywords, keyword)) return 'honoured'
  if (unsupported.has(keyword)) return 'missed'
  return ignorable.has(keyword) ? 'ignorable' : 'unknown'
}

/** Normalizes a keyword: lowercases it and resolves deprecated aliases. */
export function canonical(keyword: string): string {
  const lower = keyword.toLowerCase()
  return aliases[lower] ?? lower
}

/** Maps the values of StrictHostKeyChecking to host key policies. */
const policies: Readonly<Record<string, 'strict' | 'accept-new' | 'off'>> = {
  yes: 'strict',
  true: 'strict',
  ask: 'strict',
  no: 'off',
  false: 'off',
  off: 'off',
  'accept-new': 'accept-new',
}

export function toPolicy(value: string): 'strict' | 'accept-new' | 'off' | undefined {
  const word = value.toLowerCase()
  return Object.hasOwn(policies, word) ? policies[word] : undefined
}

/** Parses a yes/no value, or returns undefined. `unbound` and `host-bound` mean yes for PubkeyAuthentication. */
export function toFlag(value: string): boolean | undefined {
  const word = value.toLowerCase()
  if (['yes', 'true', 'unbound', 'host-bound'].includes(word)) return true
  return word === 'no' || word === 'false' ? false : undefined
}

const units: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 }

/** Parses an sshd_config(5) duration such as `90` or `1m30s` into seconds. Returns 0 for `none` and undefined if invalid. */
export function toSeconds(value: string): number | undefined {
  if (value.toLowerCase() === 'none') return 0
  if (!/^(?:\d+[smhdw]?)+$/i.test(value)) return undefined
  const parts = value.toLowerCase().matchAll(/(\d+)([smhdw]?)/g)
  return sumBy([...parts], ([, number, unit]) => Number(number) * (units[unit!] ?? 1))
}

/** Validates the arguments of a keyword, and returns an error message if they are invalid. */
export function valueProblem(keyword: string, words: readonly string[]): string | undefined {
  const [value = ''] = words
  const kind = supportedKeywords[keyword]
  if (words.length === 0 || (value === '' && kind !== 'paths')) return 'has no value'
  if (words.length > 1 && kind !== 'list' && kind !== 'paths')
    return `takes one value, not '${words.join(' ')}'`
  if (kind === 'flag' && toFlag(value) === undefined) return `takes yes or no, not '${value}'`
  if (kind === 'policy' && !toPolicy(value)) return `takes yes, no, ask or accept-new, not '${value}'`
  if (kind === 'seconds' && toSeconds(value) === undefined) return `takes a time, not '${value}'`
  if (kind === 'count' && !/^\d{1,6}$/.test(value)) return `takes a number, not '${value}'`
  if (kind === 'family' && !/^(?:any|inet|inet6)$/i.test(value))
    return `takes any, inet or inet6, not '${value}'`
  if (kind === 'port' && !(/^\d{1,5}$/.test(value) && Number(value) >= 1 && Number(value) <= 65_535))
    return `takes a port, not '${value}'`
  return undefined
}
