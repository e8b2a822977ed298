import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, name, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { isAddress } from './ufw/address.js'
import { planUfw, type UfwSpec } from './ufw/plan.js'
import { ruleWords } from './ufw/rule.js'
import { probeUfw } from './ufw/state.js'

const address = text.refine(isAddress, 'must be an address, a network or any').default('any')
const ports = text.refine(
  (v) => /^(any|\d{1,5}([:,]\d{1,5})*)$/.test(v),
  'must be a port, ports (80,443) or a range (1:9)',
)
const nic = name.refine((v) => /^[A-Za-z0-9][A-Za-z0-9._:+-]*$/.test(v), 'is not the name of an interface')

const args = z
  .strictObject({
    rule: z.enum(['allow', 'deny', 'limit', 'reject']).optional(),
    port: ports.optional().describe('Destination port. Port ranges require `proto`.'),
    to_port: ports.optional().describe('Alias of `port`.'),
    from_port: ports.default('any').describe('Source port.'),
    proto: z.enum(['any', 'tcp', 'udp', 'ipv6', 'esp', 'ah', 'gre', 'igmp', 'vrrp']).default('any'),
    protocol: z.enum(['any', 'tcp', 'udp', 'ipv6', 'esp', 'ah', 'gre', 'igmp', 'vrrp']).optional(),
    from_ip: address.describe('Source address or network.'),
    to_ip: address.describe('Destination address or network.'),
    name: name.optional().describe('Application profile, instead of `port` and `proto`.'),
    direction: z.enum(['in', 'out', 'incoming', 'outgoing', 'routed']).optional(),
    interface: nic.optional(),
    interface_in: nic.optional().describe('Interface of a rule with `route: true`.'),
    interface_out: nic.optional().describe('Interface of a rule with `route: true`.'),
    route: bool.default(false).describe('Apply the rule to forwarded traffic.'),
    log: bool.default(false).describe('Log new connections that match the rule.'),
    comment: name.optional().describe('Comment of the rule. An existing rule gets the new comment.'),
    delete: bool.default(false),
    insert: int.optional().describe('Position of a new rule.'),
    state: z.enum(['enabled', 'disabled', 'reloaded', 'reset']).optional(),
    default: z.enum(['allow', 'deny', 'reject']).optional().describe('Default policy for `direction`.'),
    policy: z.enum(['allow', 'deny', 'reject']).optional().describe('Alias of `default`.'),
    logging: z.enum(['on', 'off', 'low', 'medium', 'high', 'full']).optional(),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    for (const [key, alias] of [
      ['port', 'to_port'],
      ['default', 'policy'],
      ['interface', 'interface_in'],
    ] as const)
      if (value[key] !== undefined && value[alias] !== undefined && value[key] !== value[alias])
        issue(`differs from ${key}: set only one`, alias)
    if (value.rule === undefined && (value.port ?? value.to_port ?? value.name ?? value.from_ip) !== 'any')
      issue('is required with port, name or from_ip', 'rule')
    const given = [value.rule, value.state, value.default ?? value.policy, value.logging]
    if (given.every((v) => v === undefined))
      context.addIssue({ code: 'custom', message: 'set rule, state, default or logging' })
    const givenPorts = [value.port, value.to_port, value.from_port].filter(
      (v) => v !== undefined && v !== 'any',
    )
    const proto = value.protocol ?? value.proto
    if (givenPorts.some((v) => /[:,]/.test(v!)) && proto !== 'tcp' && proto !== 'udp')
      issue('ranges and lists need proto: tcp or udp', 'port')
    if (value.name !== undefined && givenPorts.length > 0) issue('cannot be used together with port', 'name')
    if (value.comment?.includes("'")) issue("must not contain '", 'comment')
    if (value.insert !== undefined && value.insert < 1) issue('must be 1 or more', 'insert')
  })

type Args = z.output<typeof args>

function specOf(args: Args): UfwSpec {
  const { direction, state, logging, insert } = args
  const isOutOnly = args.interface_out !== undefined && (args.interface ?? args.interface_in) === undefined
  const policy = args.default ?? args.policy
  return {
    state,
    logging,
    insert,
    delete: args.delete,
    policy: policy && { policy, direction: policyDirection(direction) },
    rule: args.rule && {
      action: args.rule,
      route: args.route,
      direction: direction === 'out' || direction === 'outgoing' ? 'out' : 'in',
      interface: args.interface ?? args.interface_in ?? '',
      interfaceOut: args.interface_out ?? '',
      ...(isOutOnly && { direction: 'out', interface: args.interface_out!, interfaceOut: '' }),
      proto: args.protocol ?? args.proto,
      port: args.port ?? args.to_port ?? 'any',
      fromPort: args.from_port,
      from: args.from_ip,
      to: args.to_ip,
      app: args.name ?? '',
      log: args.log ? 'log' : '',
      comment: args.comment ?? '',
    },
  }
}

const policyDirection = (direction: Args['direction']) =>
  direction === 'routed'
    ? 'routed'
    : direction === 'out' || direction === 'outgoing'
      ? 'outgoing'
      : 'incoming'

// Docker or another ufw may briefly hold the iptables lock. No retry is needed here, because ufw waits for it.
const script = shellScript(
  'apply-ufw',
  'apply',
  ['commands'],
  `PATH=$PATH:/usr/sbin:/sbin
export PATH
LC_ALL=C
export LC_ALL
command -v ufw >/dev/null 2>&1 || { echo 'ufw is not installed' >&2; exit 1; }
eval "$commands"`,
)

const missingScript = shellScript(
  'missing-ufw-profile',
  'probe',
  ['name'],
  `grep -rqsxF -- "[$name]" /etc/ufw/applications.d || printf 'profile:%s\\n' "$name"`,
)

/** Manages the rules and state of ufw. */
export const ufw = defineModule({
  name: 'ufw',
  doc: {
    summary: 'Manage ufw',
    description:
      'Rules are identified by direction, interfaces, protocol, ports and addresses. Action and comment of an existing ' +
      'rule are updated.',
    examples: [
      '- name: Allow SSH\n  ufw: { rule: limit, port: 22, proto: tcp, comment: ssh }',
      '- name: Allow the API of the cluster\n  ufw: { rule: allow, port: 6443, proto: tcp, from_ip: 10.0.0.0/24 }',
      '- name: Deny other traffic\n  ufw: { state: enabled, default: deny, direction: incoming }',
    ],
  },
  args,
  aliases: {
    src: 'from_ip',
    from: 'from_ip',
    dest: 'to_ip',
    to: 'to_ip',
    app: 'name',
    if: 'interface',
    if_in: 'interface_in',
    if_out: 'interface_out',
  },
  probe: (host, _args: Args) => probeUfw(host),
  diff: (args, state) => planUfw(specOf(args), state),
  async findMissing(host, { name }) {
    if (name === undefined) return []
    const missing = outputText((await host.query(missingScript({ name }))).stdout)
    return missing === '' ? [] : [missing]
  },
  async apply(host, _args, { data }) {
    const commands = data.map((words) => `${joinWords(['ufw', ...words])} || exit 1`).join('\n')
    const completed = await mustRun(
      host,
      script({ commands }),
      `run ufw ${data.map((w) => w.join(' ')).join(', ufw ')}`,
    )
    const printed = outputText(completed.stdout)
    if (/^(ERROR|WARN): initcaps/m.test(printed))
      throw new ModuleFailure(`ufw cannot work on this kernel: ${printed}`)
    return { msg: printed, commands: data.map((words) => `ufw ${words.join(' ')}`) }
  },
  result: (_args, state) => ({
    rules: state.rules.map((rule) => ({ ...rule, text: ruleWords(rule, true).join(' ') })),
    status: state.active ? 'active' : 'inactive',
    policies: state.policies,
    logging: state.logging,
  }),
})
