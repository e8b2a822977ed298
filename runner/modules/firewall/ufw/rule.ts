import { normalizeAddress } from './address.js'

/** The fields that identify a ufw rule. Its action, logging and comment can be changed in place. */
export interface RuleIdentity {
  readonly route: boolean
  readonly direction: 'in' | 'out'
  /** The interface, or '' for any. With `route`, this is the incoming interface. */
  readonly interface: string
  /** The outgoing interface. Used only with `route`. */
  readonly interfaceOut: string
  /** The protocol, such as `tcp` or `udp`, or `any`. */
  readonly proto: string
  /** The destination ports, such as `22`, `80,443` or `2379:2380`, or `any`. */
  readonly port: string
  readonly fromPort: string
  /** The normalized destination address, or `any`. */
  readonly to: string
  readonly from: string
  /** The application profile that the rule was created from, or ''. */
  readonly app: string
}

/** A rule as ufw stores it. */
export interface Rule extends RuleIdentity {
  readonly action: 'allow' | 'deny' | 'reject' | 'limit'
  readonly log: '' | 'log' | 'log-all'
  readonly comment: string
  readonly v6: boolean
}

const tuple = /^### tuple ### (.*)$/

/**
 * Parses /etc/ufw/user.rules or user6.rules, where ufw records each rule in a comment line of the form
 * `### tuple ### action proto dport dst sport src [dapp sapp] direction[_interface] [comment=hex]`.
 */
export function readRules(text: string, v6: boolean): Rule[] {
  return text.split('\n').flatMap((line) => {
    const body = tuple.exec(line)?.[1]
    return body === undefined ? [] : [readTuple(body, v6)]
  })
}

function readTuple(body: string, v6: boolean): Rule {
  const words = body.trim().split(/\s+/)
  const last = words.at(-1) ?? ''
  const comment = last.startsWith('comment=') ? Buffer.from(last.slice(8), 'hex').toString('utf8') : ''
  if (comment !== '' || last.startsWith('comment=')) words.pop()
  const [head = '', proto = 'any', port = 'any', to = '', fromPort = 'any', from = ''] = words
  const apps = words.length >= 9 ? words.slice(6, 8) : []
  const [, route, action = '', log = ''] = /^(route:)?([a-z]+)(?:_(log(?:-all)?))?$/.exec(head) ?? []
  const directionField = words.at(-1) ?? 'in'
  return {
    action: action as Rule['action'],
    log: log as Rule['log'],
    route: route !== undefined,
    proto,
    port,
    fromPort,
    to: normalizeAddress(to),
    from: normalizeAddress(from),
    app: apps.map((app) => (app === '-' ? '' : app.replaceAll('%20', ' '))).find((app) => app !== '') ?? '',
    ...readDirection(directionField),
    comment,
    v6,
  }
}

/** Parses a direction field such as `in`, `out_eth0` or, for routes, `in_eth0!out_eth1`. */
function readDirection(field: string): Pick<Rule, 'direction' | 'interface' | 'interfaceOut'> {
  const parts = field
    .split('!')
    .map((part) => ({ out: part.startsWith('out'), name: part.replace(/^(in|out)_?/, '') }))
  const first = parts[0]!
  const second = parts[1]
  return { direction: first.out ? 'out' : 'in', interface: first.name, interfaceOut: second?.name ?? '' }
}

const identityKeys = ['route', 'direction', 'interface', 'interfaceOut', 'to', 'from', 'app'] as const

/** Orders a list of ports and ranges, as ufw does before it stores a rule. */
export const sortedPorts = (list: string): string =>
  list
    .split(',')
    .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10) || a.length - b.length)
    .join()

const portsOf = ({ proto, port, fromPort }: RuleIdentity): string =>
  `${proto} ${sortedPorts(port)} ${sortedPorts(fromPort)}`

/** Compares the identities of two rules. If an application profile is set, the protocol and ports are ignored. */
export function isSameRule(a: RuleIdentity, b: RuleIdentity): boolean {
  return identityKeys.every((key) => a[key] === b[key]) && (a.app !== '' || portsOf(a) === portsOf(b))
}

/** Returns the ufw command-line arguments for a rule, such as `allow in …`. */
export function ruleWords(rule: Omit<Rule, 'v6'>, withComment: boolean): string[] {
  const log = rule.log === '' ? [] : [rule.log]
  const on = rule.interface === '' ? [rule.direction] : [rule.direction, 'on', rule.interface]
  const out = rule.interfaceOut === '' ? [] : ['out', 'on', rule.interfaceOut]
  const comment = withComment && rule.comment !== '' ? ['comment', rule.comment] : []
  const directionArgs = rule.route && rule.interface === '' && rule.interfaceOut === '' ? [] : [...on, ...out]
  const proto = rule.proto === 'any' || rule.app !== '' ? [] : ['proto', rule.proto]
  const port = (value: string) => (value === 'any' ? [] : ['port', value])
  const target = rule.app === '' ? port(rule.port) : ['app', rule.app]
  return [
    rule.action,
    ...directionArgs,
    ...log,
    ...proto,
    'from',
    rule.from,
    ...port(rule.fromPort),
    'to',
    rule.to,
    ...target,
    ...comment,
  ]
}
