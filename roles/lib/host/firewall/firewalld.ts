import { cidrContains, ipVersion, isCidr } from 'tsplay/kit'
import { type FirewallLine, vrrp } from './open-ports.js'
import type { AllowedSource } from './sources.js'
import { rangesWithout } from './ssh.js'

/** A firewalld rich rule with the action `accept`. */
export interface RichRule {
  /** `ipv4`, `ipv6`, or null for both. */
  readonly family: string | null
  readonly source: string | null
  readonly destination: string | null
  readonly port: string | null
  readonly protocol: string | null
}

/** The policies of tsplay: one for input, one for forwarding. */
const inputPolicy = 'tsplay-k3s'
const forwardPolicy = 'tsplay-k3s-fwd'

export type Policies = Readonly<Record<string, readonly RichRule[]>>

const emptyRule: RichRule = { family: null, source: null, destination: null, port: null, protocol: null }
const familyOf = (source: string): string => `ipv${ipVersion(source.split('/')[0])}`

/** Returns the rules that let a network of pods or services reach the host. The user's zones decide about SSH. */
function networkRules(source: string, sshPorts: readonly number[]): RichRule[] {
  const all = { ...emptyRule, family: familyOf(source), source }
  if (sshPorts.length === 0) return [all]
  return [
    ...rangesWithout('1-65535', sshPorts).map((port) => ({ ...all, port, protocol: 'tcp' })),
    ...['udp', 'sctp'].map((protocol) => ({ ...all, port: '1-65535', protocol })),
    { ...all, protocol: all.family === 'ipv6' ? 'ipv6-icmp' : 'icmp' },
  ]
}

/** Builds the rules of both policies. */
export function richRules(
  table: readonly FirewallLine[],
  networks: readonly string[],
  sshPorts: readonly number[],
): Policies {
  const rules = table.flatMap((line) =>
    line.from.flatMap((from) =>
      line.ports.map((each): RichRule => {
        const [port = '', protocol = ''] = each.split('/')
        const source = from === 'any' ? {} : { family: familyOf(from), source: from }
        return each === vrrp
          ? { ...emptyRule, ...source, protocol: vrrp }
          : { ...emptyRule, ...source, port, protocol }
      }),
    ),
  )
  const byText = new Map(rules.map((rule) => [richText(rule), rule]))
  return {
    [inputPolicy]: [...byText.values(), ...networks.flatMap((source) => networkRules(source, sshPorts))],
    [forwardPolicy]: networks.flatMap((cidr) => [
      { ...emptyRule, family: familyOf(cidr), source: cidr },
      { ...emptyRule, family: familyOf(cidr), destination: cidr },
    ]),
  }
}

/** Formats a rule the way firewall-cmd prints it. */
const richText = (rule: RichRule): string =>
  [
    'rule',
    ...(rule.family ? [`family="${rule.family}"`] : []),
    ...(rule.source ? [`source address="${rule.source}"`] : []),
    ...(rule.destination ? [`destination address="${rule.destination}"`] : []),
    ...(rule.port ? [`port port="${rule.port}" protocol="${rule.protocol}"`] : []),
    ...(rule.protocol && !rule.port ? [`protocol value="${rule.protocol}"`] : []),
    'accept',
  ].join(' ')

/** Parses a policy's rules from the output of `firewall-cmd --list-all-policies`. Returns null if it is not loaded. */
function runningRules(output: string, policy: string): readonly string[] | null {
  const part = output.split(/^(?=\S)/m).find((each) => each.split(/\s/)[0] === policy)
  const lines = part?.split('\n').map((line) => line.trim())
  return lines?.filter((line) => line.startsWith('rule ')) ?? null
}

/** Returns the sources that tsplay's runtime policy allows. */
export function allowedByFirewalld(output: string): readonly AllowedSource[] {
  return (runningRules(output, inputPolicy) ?? []).flatMap((rule) => {
    const [, from, port] = /source address="([^"]*)" port port="([^"]*)"/.exec(rule) ?? []
    return from === undefined || port === undefined ? [] : [{ from, ports: [port] }]
  })
}

const podZone = 'tsplay-pods'

/**
 * Returns the sources of tsplay's zone, and whether firewalld must reload for them. firewalld 2 applies no policy between
 * interfaces without a zone, such as cni0 and flannel.1, unless their addresses have one. A source can have only one zone.
 * @param output the output of `firewall-cmd --list-all-zones`
 */
export function podZoneOf(
  networks: readonly string[],
  output: string,
): { sources: string[]; reloads: boolean } {
  const zones = output.split(/^(?=\S)/m).map((part) => ({
    isOurs: part.split(/\s/)[0] === podZone,
    sources: (/^ +sources:(.*)$/m.exec(part)?.[1] ?? '').split(' ').filter(Boolean),
  }))
  const taken = zones.flatMap(({ isOurs, sources }) => (isOurs ? [] : sources)).filter(isCidr)
  const isVersion2 = /^ +ingress-priority:/m.test(output)
  const sources = isVersion2
    ? networks.filter((cidr) => !taken.some((other) => cidrContains(other, cidr)))
    : []
  const running = zones.find(({ isOurs }) => isOurs)?.sources ?? []
  return { sources, reloads: String([...sources].sort()) !== String(running.sort()) }
}

/** Returns the changes for the running firewalld: `reload` for a new policy, or `POLICY add|remove RULE`. */
export function firewalldChanges(policies: Policies, output: string): readonly string[] {
  return Object.entries(policies).flatMap(([policy, rules]) => {
    const running = runningRules(output, policy)
    if (running === null) return ['reload']
    const wanted = rules.map(richText)
    return [
      ...wanted.filter((rule) => !running.includes(rule)).map((rule) => `${policy} add ${rule}`),
      ...running.filter((rule) => !wanted.includes(rule)).map((rule) => `${policy} remove ${rule}`),
    ]
  })
}
