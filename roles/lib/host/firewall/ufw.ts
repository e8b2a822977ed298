import { cidrContains, ipVersion, sortedPorts, versionCompare } from 'tsplay/kit'
import { type FirewallLine, vrrp } from './open-ports.js'
import type { AllowedSource } from './sources.js'
import { rangesWithout, type SshAccess } from './ssh.js'

/** A rule in the result of the `ufw` module. */
export interface UfwRule {
  readonly action: string
  readonly direction: string
  readonly from: string
  readonly to: string
  readonly port: string
  readonly proto: string
  readonly comment: string
  readonly route?: boolean | undefined
  readonly interface?: string | undefined
  readonly v6?: boolean | undefined
}
type AllowRule = Pick<UfwRule, 'from' | 'port' | 'proto'>

/** Returns the sources that tsplay's current ufw rules allow. */
export function allowedByUfw(rules: readonly UfwRule[], comment: string): readonly AllowedSource[] {
  return rules
    .filter((rule) => rule.comment === comment)
    .map(({ from, port }) => ({ from, ports: port.replaceAll(':', '-').split(',') }))
}

const hasPort = ({ port: ports, proto }: UfwRule, port: number): boolean =>
  ['any', 'tcp'].includes(proto) &&
  (ports === 'any' ||
    ports.split(',').some((range) => {
      const [first = 0, last = first] = range.split(':').map(Number)
      return port >= first && port <= last
    }))

const isAllowing = ({ action }: UfwRule): boolean => ['allow', 'limit'].includes(action)
const isIncoming = ({ direction, route }: UfwRule): boolean => direction === 'in' && route !== true

/** Whether the first rule that matches a session allows it. Without a session, a rule must match every connection. */
export function ufwAdmits(rules: readonly UfwRule[], port: number, session: SshAccess['session']): boolean {
  const covers = (network: string, address: string | undefined) =>
    network === 'any' || (address !== undefined && cidrContains(network, address))
  const first = rules.find(
    (rule) =>
      isIncoming(rule) &&
      hasPort(rule, port) &&
      (rule.v6 ?? false) === (ipVersion(session?.client ?? '') === 6) &&
      // The interface of the session is unknown, so such a rule may block it, but need not admit it.
      !(rule.interface && isAllowing(rule)) &&
      covers(rule.from, session?.client) &&
      covers(rule.to, session?.server),
  )
  return first !== undefined && isAllowing(first)
}

/** Returns the rules that let a network of pods or services reach all ports, except the restricted ones of SSH. */
function networkRules(from: string, restricted: readonly number[]): readonly AllowRule[] {
  if (restricted.length === 0) return [{ from, port: 'any', proto: 'any' }]
  const port = rangesWithout('1-65535', restricted).join(',').replaceAll('-', ':')
  return [
    { from, port, proto: 'tcp' },
    { from, port: 'any', proto: 'udp' },
  ]
}

interface UfwOptions {
  readonly comment: string
  /** The port of the inventory, for which earlier releases have made a rule with `comment`. */
  readonly sshPort: number
  readonly sshPorts: readonly number[]
  /** The output of `ufw version`. */
  readonly version: string
}

/** Returns the ufw commands (without `ufw`) that make the rules match the table. The SSH rule is never deleted. */
export function ufwChanges(
  table: readonly FirewallLine[],
  networks: readonly string[],
  rules: readonly UfwRule[],
  { comment, sshPort, sshPorts, version }: UfwOptions,
): readonly string[] {
  const restricted = sshPorts.filter((port) => !ufwAdmits(rules, port, null))
  // ufw before 0.36.2 has no name for VRRP, so all traffic between servers is allowed instead.
  const knowsVrrp = versionCompare(/\d+(\.\d+)+/.exec(version)?.[0] ?? '0', '0.36.2') >= 0
  const wanted = [
    ...groupRules(table, knowsVrrp ? vrrp : 'any'),
    ...networks.flatMap((from) => networkRules(from, restricted)),
  ]
  const added = wanted.filter(
    (allow) =>
      !rules.some(
        (rule) =>
          rule.action === 'allow' && rule.direction === 'in' && rule.to === 'any' && isSameRule(rule, allow),
      ),
  )
  const unwanted = rules.filter(
    (rule) =>
      rule.comment === comment &&
      !(rule.from === 'any' && [sshPort, ...sshPorts].includes(Number(rule.port))) &&
      !wanted.some((allow) => isSameRule(rule, allow)),
  )
  return [
    ...added.map((allow) => `allow in${formatRule({ ...allow, to: 'any' })}`),
    ...new Set(unwanted.map((rule) => `delete ${rule.action} in${formatRule(rule)}`)),
  ]
}

/** Groups the ports into one rule per source and protocol. */
function groupRules(table: readonly FirewallLine[], vrrpProtocol: string): readonly AllowRule[] {
  const rules = new Map<string, { from: string; proto: string; ports: string[] }>()
  for (const line of table)
    for (const from of line.from)
      for (const each of line.ports) {
        const [port = '', proto = ''] = each === vrrp ? ['any', vrrpProtocol] : each.split('/')
        rules.getOrInsert(`${from} ${proto}`, { from, proto, ports: [] }).ports.push(port.replace('-', ':'))
      }
  return [...rules.values()].map(({ from, proto, ports }) => ({
    from,
    proto,
    port: sortedPorts(ports.join()),
  }))
}

const isSameRule = (a: AllowRule, b: AllowRule): boolean =>
  a.from === b.from && sortedPorts(a.port) === sortedPorts(b.port) && a.proto === b.proto

const formatRule = ({ from, to, port, proto }: AllowRule & { readonly to: string }): string =>
  `${proto === 'any' ? '' : ` proto ${proto}`} from ${from} to ${to}${port === 'any' ? '' : ` port ${port}`}`
