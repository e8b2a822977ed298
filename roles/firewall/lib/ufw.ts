import { type FirewallLine, vrrp } from './open-ports.js'
import type { AllowedSource } from './sources.js'

/** A rule in the result of the `ufw` module. */
export interface UfwRule {
  readonly action: string
  readonly direction: string
  readonly from: string
  readonly to: string
  readonly port: string
  readonly proto: string
  readonly comment: string
}
type AllowRule = Pick<UfwRule, 'from' | 'port' | 'proto'>

/** Returns the sources that tsplay's current ufw rules allow. */
export function allowedByUfw(rules: readonly UfwRule[], comment: string): readonly AllowedSource[] {
  return rules
    .filter((rule) => rule.comment === comment)
    .map(({ from, port }) => ({ from, ports: port.replaceAll(':', '-').split(',') }))
}

/** Returns the ufw commands (without `ufw`) that make the rules match the table. The SSH rule is never deleted. */
export function ufwChanges(
  table: readonly FirewallLine[],
  networks: readonly string[],
  rules: readonly UfwRule[],
  { comment, sshPort }: { readonly comment: string; readonly sshPort: number },
): readonly string[] {
  const wanted = [
    ...groupRules(table),
    ...networks.map((from): AllowRule => ({ from, port: 'any', proto: 'any' })),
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
      !(rule.from === 'any' && rule.port === String(sshPort)) &&
      !wanted.some((allow) => isSameRule(rule, allow)),
  )
  return [
    ...added.map((allow) => `allow in${formatRule({ ...allow, to: 'any' })}`),
    ...new Set(unwanted.map((rule) => `delete ${rule.action} in${formatRule(rule)}`)),
  ]
}

/** Groups the ports into one rule per source and protocol. */
function groupRules(table: readonly FirewallLine[]): readonly AllowRule[] {
  const rules = new Map<string, { from: string; proto: string; ports: string[] }>()
  for (const line of table)
    for (const from of line.from)
      for (const each of line.ports) {
        // ufw before 0.36.2 does not support VRRP, so all traffic between servers is allowed instead.
        const [port = '', proto = ''] = each === vrrp ? ['any', 'any'] : each.split('/')
        const key = `${from} ${proto}`
        const rule = rules.get(key) ?? { from, proto, ports: [] }
        rule.ports.push(port.replace('-', ':'))
        rules.set(key, rule)
      }
  return [...rules.values()].map(({ from, proto, ports }) => ({ from, proto, port: ports.join(',') }))
}

const isSameRule = (a: AllowRule, b: AllowRule): boolean =>
  a.from === b.from && a.port === b.port && a.proto === b.proto

const formatRule = ({ from, to, port, proto }: AllowRule & { readonly to: string }): string =>
  `${proto === 'any' ? '' : ` proto ${proto}`} from ${from} to ${to}${port === 'any' ? '' : ` port ${port}`}`
