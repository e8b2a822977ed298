import { cidrContains, ipVersion } from 'tsplay/kit'
import { type FirewallLine, vrrp } from './open-ports.js'
import type { AllowedSource } from './sources.js'

export interface NftRule {
  readonly comment: string
  readonly rule: string
}

/** Returns the sources that tsplay's table currently allows. */
export function allowedByNftables(rules: readonly NftRule[]): readonly AllowedSource[] {
  return rules.flatMap(({ rule }) => {
    const [, from, ports] = /^ip6? saddr != [{] (.*?) [}] ... dport [{] (.*?) [}] drop$/.exec(rule) ?? []
    if (from === undefined || ports === undefined) return []
    return from.split(', ').map((each) => ({ from: each, ports: ports.split(', ') }))
  })
}

/**
 * Builds the rules of tsplay's table. They can only restrict the cluster ports, because in nftables an accept in one table
 * does not override a drop in another.
 */
export function closingRules(
  table: readonly FirewallLine[],
  networks: readonly string[],
  { comment, sshPort }: { readonly comment: string; readonly sshPort: number },
): readonly NftRule[] {
  return [
    { comment: `${comment} ssh`, rule: `tcp dport ${sshPort} accept` },
    { comment: `${comment} lo`, rule: 'iifname "lo" accept' },
    ...table
      .filter((line) => line.exclusive && !line.from.includes('any'))
      .flatMap((line) =>
        portSets(line).flatMap((ports) =>
          families.map(({ version, word }) => {
            const from = sourceSet([...line.from, ...networks], version)
            const others = from === '' ? `meta nfproto ipv${version}` : `${word} saddr != { ${from} }`
            return {
              comment: [comment, line.name, ports.slice(0, 3), `v${version}`].join(' '),
              rule: `${others} ${ports} drop`,
            }
          }),
        ),
      ),
  ]
}

/** Builds the accept rules to add to other tables, as `input RULE` and `forward RULE`. */
export function openingRules(
  table: readonly FirewallLine[],
  networks: readonly string[],
  sshPorts: readonly number[],
): readonly string[] {
  const input = table.flatMap((line) =>
    portSets(line).flatMap((ports) => {
      if (line.from.includes('any')) return [`input ${ports} accept`]
      return families.flatMap(({ version, word }) => {
        const from = sourceSet(line.exclusive ? [...line.from, ...networks] : line.from, version)
        return from === '' ? [] : [`input ${word} saddr { ${from} } ${ports} accept`]
      })
    }),
  )
  const networkRules = networks.flatMap((cidr) => {
    const word = cidr.includes(':') ? 'ip6' : 'ip'
    return [
      `input ${word} saddr ${cidr} accept`,
      `forward ${word} saddr ${cidr} accept`,
      `forward ${word} daddr ${cidr} accept`,
    ]
  })
  // The user's rules decide whether pods reach SSH.
  const ssh = sshPorts.length === 0 ? [] : [`input tcp dport { ${sshPorts.join(', ')} } return`]
  return [...input, ...ssh, ...networkRules]
}

const families = [
  { version: 4, word: 'ip' },
  { version: 6, word: 'ip6' },
] as const

/** Formats the sources of one IP version as set elements. Sets cannot overlap, so sources inside another one are omitted. */
function sourceSet(from: readonly string[], version: 4 | 6): string {
  const sources = [...new Set(from)].filter(
    (one) => one !== 'any' && ipVersion(one.split('/')[0]) === version,
  )
  const isContained = (one: string) =>
    sources.some((other) => other !== one && other.includes('/') && cidrContains(other, one))
  return sources.filter((one) => !isContained(one)).join(', ')
}

function portSets({ ports }: FirewallLine): readonly string[] {
  if (ports.includes(vrrp)) return ['meta l4proto 112']
  return ['tcp', 'udp'].flatMap((protocol) => {
    const portNumbers = ports
      .filter((port) => port.endsWith(`/${protocol}`))
      .map((port) => port.split('/')[0])
    return portNumbers.length === 0 ? [] : [`${protocol} dport { ${portNumbers.join(', ')} }`]
  })
}
