import type { Phrase } from '../../../changes.js'
import type { Change } from '../../kit/module.js'
import { familyOf, normalizeAddress } from './address.js'
import { isSameRule, type Rule, ruleWords } from './rule.js'
import type { UfwState } from './state.js'

/** The desired state of ufw. */
export interface UfwSpec {
  readonly state?: 'enabled' | 'disabled' | 'reloaded' | 'reset' | undefined
  readonly policy?:
    | { readonly policy: string; readonly direction: 'incoming' | 'outgoing' | 'routed' }
    | undefined
  readonly logging?: string | undefined
  readonly rule?: Omit<Rule, 'v6'> | undefined
  readonly delete: boolean
  readonly insert?: number | undefined
}

/** The arguments of each `ufw` call. */
type Commands = readonly (readonly string[])[]

/** Plans the ufw calls. Rules are added before the firewall is enabled, so that enabling it cannot lock anyone out. */
export function planUfw(spec: UfwSpec, state: UfwState): Change<Commands> | undefined {
  const after = spec.state === 'reset' ? { ...state, enabled: false, active: false, rules: [] } : state
  const steps = [
    ...(spec.state === 'reset' && (state.enabled || state.rules.length > 0) ? [['--force', 'reset']] : []),
    ...policyStep(spec, state),
    ...loggingStep(spec, state),
    ...ruleStep(spec, after),
    ...stateStep(spec, state),
  ]
  if (steps.length === 0) return undefined
  return {
    summary: steps.map(describe),
    differences: [{ subject: 'ufw', ...diffSides(spec, state) }],
    ...(state.installed ? {} : { requires: ['command:ufw'] }),
    data: steps,
  }
}

/** Describes a ufw command. Those that are not settings add or delete rules. */
function describe(step: readonly string[]): Phrase {
  const words = step.filter((word) => word !== '--force')
  const command = words[words[0] === 'route' ? 1 : 0]!
  const isSetting = ['default', 'logging', 'enable', 'disable', 'reload'].includes(command)
  const action = isSetting ? 'change' : ['delete', 'reset'].includes(command) ? 'delete' : 'create'
  return { action, verb: 'ufw', subject: words.join(' ') }
}

function policyStep({ policy }: UfwSpec, state: UfwState): string[][] {
  if (!policy || (state.installed && state.policies[policy.direction] === policy.policy)) return []
  return [['default', policy.policy, policy.direction]]
}

function loggingStep({ logging }: UfwSpec, state: UfwState): string[][] {
  const same = logging === 'on' ? state.logging !== 'off' : logging === state.logging
  return logging === undefined || (state.installed && same) ? [] : [['logging', logging]]
}

function stateStep({ state: wanted }: UfwSpec, state: UfwState): string[][] {
  if (wanted === 'enabled' && !state.active) return [['--force', 'enable']]
  if (wanted === 'disabled' && state.enabled) return [['disable']]
  return wanted === 'reloaded' && state.enabled ? [['reload']] : []
}

function ruleStep(spec: UfwSpec, state: UfwState): string[][] {
  if (!spec.rule) return []
  const rule = normalizeRule(spec.rule)
  const { delete: remove, insert } = spec
  // Unlike `any`, 0.0.0.0/0 and ::/0 restrict the rule to one IP version.
  const { from, to } = spec.rule
  const family = familyOf(from) || familyOf(to)
  const addresses = rule.from === 'any' && rule.to === 'any' ? { from, to } : {}
  const found = state.rules.filter(
    (other) => isSameRule(other, rule) && (family === 0 || other.v6 === (family === 6)),
  )
  // Repeat the old comment, because ufw replaces the whole rule.
  const comment = rule.comment || (found[0]?.comment ?? '')
  const words = ruleWords({ ...rule, ...addresses, comment }, !remove)
  const command = rule.route ? ['route'] : []
  if (remove)
    return found.some((other) => other.action === rule.action)
      ? [['--force', ...command, 'delete', ...words]]
      : []
  const neededV6Flags = family === 4 ? [false] : family === 6 ? [true] : state.ipv6 ? [false, true] : [false]
  const hasSameAction = (other: Rule) =>
    other.action === rule.action &&
    other.log === rule.log &&
    (rule.comment === '' || other.comment === rule.comment)
  if (neededV6Flags.every((v6) => found.some((other) => other.v6 === v6 && hasSameAction(other)))) return []
  // ufw numbers the IPv6 rules after the IPv4 rules.
  const familyCount = state.rules.filter((other) => other.v6 === (family === 6)).length
  const count = family === 6 && familyCount > 0 ? state.rules.length : familyCount
  const insertArgs =
    insert !== undefined && found.length === 0 && insert <= count ? ['insert', `${insert}`] : []
  return [[...command, ...insertArgs, ...words]]
}

/** Normalizes the rule's addresses as ufw stores them. */
function normalizeRule(rule: Omit<Rule, 'v6'>): Omit<Rule, 'v6'> {
  return { ...rule, from: normalizeAddress(rule.from), to: normalizeAddress(rule.to) }
}

function diffSides({ rule, delete: remove, policy, state: wanted, logging }: UfwSpec, state: UfwState) {
  const before: string[] = []
  const after: string[] = []
  const add = (label: string, oldValue: string | undefined, newValue: string | undefined) => {
    if (oldValue !== undefined) before.push(`${label}${oldValue}\n`)
    if (newValue !== undefined) after.push(`${label}${newValue}\n`)
  }
  if (policy) add(`default ${policy.direction} `, state.policies[policy.direction], policy.policy)
  if (logging) add('logging ', state.logging, logging)
  if (rule) {
    const wantedRule = normalizeRule(rule)
    const found = state.rules.find((other) => isSameRule(other, wantedRule))
    const newText = remove
      ? undefined
      : ruleWords({ ...wantedRule, comment: rule.comment || (found?.comment ?? '') }, true).join(' ')
    add('', found && ruleWords(found, true).join(' '), newText)
  }
  if (wanted)
    add(
      'status ',
      state.active ? 'active' : 'inactive',
      wanted === 'enabled' || wanted === 'reloaded' ? 'active' : 'inactive',
    )
  return { before: before.join(''), after: after.join('') }
}
