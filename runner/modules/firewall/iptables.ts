import { z } from 'zod'
import type { Phrase } from '../../changes.js'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, name, nameList, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { withoutEffect } from '../kit/without-effect.js'
import { ruleWords } from './iptables-rule.js'

const word = name.refine((v) => !v.startsWith('-'), 'must not begin with a dash').optional()
const words = nameList
  .refine((list) => list.every((one) => !one.startsWith('-')), 'must not begin with a dash')
  .default([])
const negatable = ' `!` before it negates it.'

const args = z
  .strictObject({
    chain: word.describe('Chain, such as `INPUT`.'),
    table: z.enum(['filter', 'nat', 'mangle', 'raw', 'security']).default('filter').describe('Table.'),
    state: z.enum(['present', 'absent']).default('present'),
    action: z
      .enum(['append', 'insert'])
      .default('append')
      .describe('Where to add a new rule: at the end or at the beginning of the chain.'),
    rule_num: int.optional().describe('With `insert`: position of the new rule.'),
    ip_version: z.enum(['ipv4', 'ipv6', 'both']).default('ipv4').describe('IP versions to set the rule for.'),
    protocol: word.describe(`Protocol.${negatable}`),
    source: word.describe(`Source address or network.${negatable}`),
    destination: word.describe(`Destination address or network.${negatable}`),
    in_interface: word.describe(`Interface that packets arrive on.${negatable}`),
    out_interface: word.describe(`Interface that packets leave by.${negatable}`),
    source_port: word.describe('Source port or range, such as `8000:8100`.'),
    destination_port: word.describe('Destination port or range.'),
    destination_ports: words.describe('Several destination ports.'),
    match: words.describe('Extensions to load for the rule.'),
    ctstate: words.describe('Connection states, such as `ESTABLISHED`.'),
    syn: z
      .enum(['ignore', 'match', 'negate'])
      .default('ignore')
      .describe('Match packets that open connections.'),
    tcp_flags: z
      .strictObject({
        flags: words.describe('Flags to examine.'),
        flags_set: words.describe('Flags that must be set.'),
      })
      .optional()
      .describe('TCP flags.'),
    icmp_type: word.describe('ICMP type.'),
    fragment: word.describe(`Match further fragments.${negatable}`),
    src_range: word.describe('Range of source addresses.'),
    dst_range: word.describe('Range of destination addresses.'),
    match_set: word.describe('Name of an ipset.'),
    match_set_flags: z
      .enum(['src', 'dst', 'src,dst', 'dst,src', 'src,src', 'dst,dst'])
      .optional()
      .describe('Which addresses to look up in `match_set`.'),
    limit: word.describe('Maximum rate, such as `3/minute`.'),
    limit_burst: word.describe('Number of packets before `limit` applies.'),
    uid_owner: word.describe(`User that sends the packet.${negatable}`),
    gid_owner: word.describe(`Group that sends the packet.${negatable}`),
    comment: text
      .refine((v) => v !== '' && v.length < 256, 'must have 1 to 255 characters')
      .optional()
      .describe('Comment of the rule.'),
    jump: word.describe('Target, such as `ACCEPT`.'),
    goto: word.describe('Chain to continue in.'),
    gateway: word.describe('Gateway of the target `TEE`.'),
    log_prefix: text.optional().describe('Prefix of log messages. The target is `LOG`.'),
    log_level: word.describe('Level of log messages. The target is `LOG`.'),
    to_source: word.describe('New source of the target `SNAT`.'),
    to_destination: word.describe('New destination of the target `DNAT`.'),
    to_ports: word.describe('New ports of the targets `REDIRECT` and `MASQUERADE`.'),
    reject_with: word.describe('Answer of the target `REJECT`.'),
    set_dscp_mark: word.describe('DSCP mark to set.'),
    set_dscp_mark_class: word.describe('DSCP class to set.'),
    set_counters: text
      .refine((v) => /^\d+ \d+$/.test(v), 'must be two numbers')
      .optional()
      .describe('Counters of a new rule: packets and bytes.'),
    flush: bool.default(false).describe('Remove all rules of the chain or, without `chain`, of the table.'),
    policy: z.enum(['ACCEPT', 'DROP', 'QUEUE', 'RETURN']).optional().describe('Policy of the chain.'),
    chain_management: bool
      .default(false)
      .describe('Create a missing chain. With `absent` and no rule: remove the chain.'),
    wait: int.default(10).describe('Seconds to wait while another program changes the rules.'),
    ...withoutEffect('numeric'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (
      (value.flush || value.policy !== undefined) &&
      ruleWords({ ...value, jump: undefined, comment: undefined }, 4).length > 0
    )
      issue('applies to the whole chain: use another task for the rule', value.flush ? 'flush' : 'policy')
    if (value.chain === undefined && !value.flush) issue('is required', 'chain')
    if (value.flush && value.policy !== undefined) issue('cannot be used together with flush', 'policy')
    const logs = value.log_prefix !== undefined || value.log_level !== undefined
    if (logs && value.jump !== undefined && value.jump !== 'LOG') issue('must be LOG with log_prefix', 'jump')
    if (value.jump?.toUpperCase() === 'TEE' && value.gateway === undefined)
      issue('is required with TEE', 'gateway')
  })

type Args = z.output<typeof args>

// Exit code 1 means that the rule or chain does not exist. A target that cannot be loaded is treated as a missing chain.
const probeScript = shellScript(
  'probe-iptables',
  'probe',
  ['programs', 'table', 'chain', 'rule4', 'rule6', 'wait'],
  `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
ask() {
  cmd_output=$("$@" 2>&1) && return 0
  status=$?
  case $status:$cmd_output in
    1:*) return 1 ;;
    *"Couldn't load target"* | *'does not exist'*) return 1 ;;
  esac
  printf '%s\\n' "$cmd_output" >&2
  exit 1
}
for program in $programs; do
  command -v "$program" >/dev/null 2>&1 || { printf '%s\\n' "$program is not installed on this host" >&2; exit 1; }
  printf '=== %s\\n' "$program"
  if [ -n "$chain" ]; then set -- -S "$chain"; else set -- -S; fi
  if ask "$program" -w "$wait" -t "$table" "$@"; then
    printf '%s\\n' "$cmd_output" | sed -n 's/^-P .* \\([A-Z]*\\)$/policy \\1/p; /^-A /{s/.*/rules/p;q;}'
    echo chain
  fi
  if [ "$program" = iptables ]; then rule=$rule4; else rule=$rule6; fi
  [ -n "$rule" ] || continue
  eval "set -- $rule"
  if ask "$program" -w "$wait" -t "$table" -C "$chain" "$@"; then echo rule; fi
done`,
)

const applyScript = shellScript(
  'apply-iptables',
  'apply',
  ['commands'],
  `PATH=$PATH:/usr/sbin:/sbin
eval "$commands" >&2`,
)

interface ChainState {
  readonly program: string
  readonly policy: string | undefined
  readonly hasRules: boolean
  readonly hasChain: boolean
  readonly hasRule: boolean
}

const programsOf = ({ ip_version }: Args) =>
  [...(ip_version === 'ipv6' ? [] : ['iptables']), ...(ip_version === 'ipv4' ? [] : ['ip6tables'])] as const

/** Manages iptables rules. */
export const iptables = defineModule({
  name: 'iptables',
  doc: {
    summary: 'Manage iptables rules',
    description:
      'Changes the running rules only: they are lost after a reboot unless something saves them. An existing rule is ' +
      'found by its content, not by its position.',
    examples: [
      '- name: Allow HTTPS\n  iptables: { chain: INPUT, protocol: tcp, destination_port: 443, jump: ACCEPT }',
      '- name: Drop what is not allowed\n  iptables: { chain: INPUT, policy: DROP }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<ChainState[]> {
    // Counters are not part of a rule's identity, and `-C` rejects them.
    const rule = (version: 4 | 6) => joinWords(ruleWords({ ...args, set_counters: undefined }, version))
    const values = {
      programs: programsOf(args).join(' '),
      rule4: rule(4),
      rule6: rule(6),
      table: args.table,
      chain: args.chain ?? '',
      wait: `${args.wait}`,
    }
    const printed = outputText((await host.query(probeScript(values))).stdout)
    return printed
      .split(/^=== /m)
      .slice(1)
      .map((part) => {
        const [program = '', ...lines] = part.trimEnd().split('\n')
        return {
          program,
          policy: lines.find((line) => line.startsWith('policy '))?.slice('policy '.length),
          hasRules: lines.includes('rules'),
          hasChain: lines.includes('chain'),
          hasRule: lines.includes('rule'),
        }
      })
  },
  diff(args, found): Change<string> | undefined {
    const steps = found.flatMap((one) => stepsFor(args, one))
    if (steps.length === 0) return undefined
    const chain = `${args.table} ${args.chain}`
    const createsChain =
      args.chain_management && args.state === 'present' && !args.flush && args.policy === undefined
    const lacksChain = !createsChain && args.chain !== undefined && found.some(({ hasChain }) => !hasChain)
    return {
      ...(lacksChain ? { requires: [`chain:${chain}`] } : {}),
      ...(createsChain ? { provides: [`chain:${chain}`] } : {}),
      summary: steps.map(
        ({ program, options }): Phrase => ({
          action: args.policy ? 'change' : args.flush || args.state === 'absent' ? 'delete' : 'create',
          verb: program,
          subject: ['-t', args.table, ...options].join(' '),
        }),
      ),
      data: steps
        .map(({ program, options }) =>
          joinWords([program, '-w', `${args.wait}`, '-t', args.table, ...options]),
        )
        .join(' &&\n'),
    }
  },
  async apply(host, args, { data }) {
    await mustRun(host, applyScript({ commands: data }), `change the rules of ${args.chain ?? args.table}`)
    return {}
  },
  result: (args) => ({
    chain: args.chain ?? null,
    table: args.table,
    rule: ruleWords(args, args.ip_version === 'ipv6' ? 6 : 4).join(' '),
  }),
})

function stepsFor(args: Args, found: ChainState): { program: string; options: string[] }[] {
  const { chain, state, action, rule_num, flush, policy, chain_management } = args
  const { program } = found
  const step = (...options: string[]) => [{ program, options }]
  const chainArg = chain === undefined ? [] : [chain]
  if (flush) return found.hasRules ? step('-F', ...chainArg) : []
  if (policy !== undefined) return found.policy === policy ? [] : step('-P', ...chainArg, policy)
  const rule = ruleWords(args, program === 'iptables' ? 4 : 6)
  if (rule.length === 0) {
    if (!chain_management || found.hasChain === (state === 'present')) return []
    return step(state === 'present' ? '-N' : '-X', ...chainArg)
  }
  if (found.hasRule === (state === 'present')) return []
  if (state === 'absent') return step('-D', ...chainArg, ...rule)
  const number = rule_num === undefined ? [] : [`${rule_num}`]
  return [
    ...(chain_management && !found.hasChain ? step('-N', ...chainArg) : []),
    ...(action === 'insert' ? step('-I', ...chainArg, ...number, ...rule) : step('-A', ...chainArg, ...rule)),
  ]
}
