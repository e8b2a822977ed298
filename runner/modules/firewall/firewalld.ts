import { z } from 'zod'
import { defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, int, name, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import {
  type ConfigScope,
  type FirewalldChanges,
  type FirewalldSpec,
  planFirewalld,
  probeFirewalld,
} from './firewalld-plan.js'
import { isAddress } from './ufw/address.js'

const word = name.refine((v) => /^[A-Za-z0-9][A-Za-z0-9_.:@+-]*$/.test(v), 'is not a name of firewalld')
const ports = text.refine(
  (v) => /^\d{1,5}(-\d{1,5})?\/(tcp|udp|sctp|dccp)$/.test(v),
  'must be 80/tcp or 1-9/udp',
)

const kinds = [
  'service',
  'port',
  'source',
  'rich_rule',
  'interface',
  'protocol',
  'source_port',
  'icmp_block',
  'masquerade',
] as const

const args = z
  .strictObject({
    zone: word.optional().describe('Zone. Default: the default zone of firewalld.'),
    service: word.optional(),
    port: ports.optional().describe('Port or port range with protocol, such as `6443/tcp` or `1-9/udp`.'),
    source: text
      .refine((v) => isAddress(v) || v.startsWith('ipset:'), 'must be an address or a network')
      .optional(),
    rich_rule: name.optional().describe('Rich rule in the syntax of firewalld.'),
    interface: word.optional(),
    protocol: word.optional(),
    source_port: ports.optional(),
    icmp_block: word.optional(),
    masquerade: bool.optional(),
    target: z
      .enum(['default', 'ACCEPT', 'DROP', '%%REJECT%%'])
      .optional()
      .describe('Action for packets that match no rule. Only with `permanent`.'),
    state: z
      .enum(['enabled', 'disabled', 'present', 'absent'])
      .describe(
        '`enabled` adds and `disabled` removes a setting. `present` and `absent` create or delete the zone, or set its ' +
          'target.',
      ),
    permanent: bool
      .default(false)
      .describe('Change the permanent configuration, which applies after a restart.'),
    immediate: bool.optional().describe('With `permanent`: also change the running firewall.'),
    timeout: int
      .default(0)
      .describe('Seconds after which the setting is removed again. Not with `permanent`.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const given = kinds.filter((key) => value[key] !== undefined)
    const isZone = value.state === 'present' || value.state === 'absent'
    if (given.length > 1) issue(`cannot be used together with ${given[0]}: use a task for each`, given[1]!)
    if (isZone && given.length > 0) issue('can only be used for a zone: use enabled or disabled', 'state')
    if (isZone && value.zone === undefined) issue('is required', 'zone')
    if (isZone && !value.permanent) issue('a zone needs permanent: true', 'permanent')
    if (!isZone && given.length === 0) issue('needs a setting, such as service, port or source', 'state')
    if (value.target !== undefined && !isZone) issue('needs state: present or absent', 'target')
    if (value.timeout > 0 && value.permanent) issue('cannot be used together with permanent', 'timeout')
  })

type Args = z.output<typeof args>

function specOf(args: Args): FirewalldSpec {
  const kind = kinds.find((key) => args[key] !== undefined)
  const value = kind === undefined || kind === 'masquerade' ? '' : args[kind]!
  const immediate = args.immediate || !args.permanent
  const sides: ConfigScope[] = [
    ...(args.permanent ? (['permanent'] as const) : []),
    ...(immediate ? (['runtime'] as const) : []),
  ]
  const zoneOnly = args.state === 'present' || args.state === 'absent'
  // As in Ansible, `masquerade: false` with `state: enabled` turns masquerading off.
  const wanted = (args.state === 'enabled' || args.state === 'present') && args.masquerade !== false
  return {
    zone: args.zone ?? '',
    element: kind?.replaceAll('_', '-') ?? '',
    value,
    wanted,
    scopes: zoneOnly ? ['permanent'] : sides,
    target: args.target ?? '',
    timeout: args.timeout,
  }
}

const script = shellScript(
  'apply-firewalld',
  'apply',
  ['commands'],
  `PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
eval "$commands"`,
)

/** Manages firewalld zones and their settings. */
export const firewalld = defineModule({
  name: 'firewalld',
  doc: {
    summary: 'Manage firewalld',
    description: 'firewalld must be running. New zones are available after firewalld was reloaded.',
    examples: [
      '- name: Allow the API of the cluster\n  firewalld: { zone: public, port: 6443/tcp, permanent: true, immediate: true, state: enabled }',
      '- name: Trust the pods\n  firewalld: { zone: trusted, source: 10.42.0.0/16, permanent: true, immediate: true, state: enabled }',
    ],
  },
  args,
  probe: (host, args: Args) => probeFirewalld(host, specOf(args)),
  diff: (args, state) => planFirewalld(specOf(args), state),
  async apply(host, _args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure('firewalld is not running on this host')
    const commands = (data satisfies FirewalldChanges)
      .map((words) => `${joinWords(['firewall-cmd', ...words])} >&2 || exit 1`)
      .join('\n')
    await mustRun(host, script({ commands }), 'change firewalld')
    return {}
  },
  result: (args, { running }) => ({ running, state: args.state }),
})
