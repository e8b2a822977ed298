import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { int, name, path, text } from '../kit/schema.js'
import { applyNftables, type NftSpec, planNftables } from './nftables/plan.js'
import { probeNftables } from './nftables/state.js'

/** Checks that braces and quotes are balanced, and that nothing would end the rule early or hide its comment. */
function isOneRule(rule: string): boolean {
  let open = 0
  for (const char of rule) {
    if (char === '{') open += 1
    if (char === '}') open -= 1
    if (open < 0 || /[\n\r;#\\]/.test(char)) return false
  }
  return (
    open === 0 && rule.trim() !== '' && (rule.split('"').length - 1) % 2 === 0 && !/\bcomment\b/.test(rule)
  )
}

const args = z
  .strictObject({
    comment: text
      .refine((v) => /^[^"\\\n\r]+$/.test(v) && Buffer.byteLength(v) <= 120, {
        message: 'must be one line of up to 120 bytes, without " and \\',
      })
      .default('')
      .describe('Comment that identifies the rule, as shown by `nft list ruleset`.'),
    rule: text
      .refine(isOneRule, 'must be one nft rule without ;, # and comment')
      .optional()
      .describe('Rule in the syntax of nft, such as `tcp dport 6443 ip saddr != 10.0.0.0/24 drop`.'),
    chain: z.enum(['input', 'forward', 'output']).default('input').describe('Hook of the chain.'),
    state: z
      .enum(['present', 'absent', 'info'])
      .default('present')
      .describe('`info` changes nothing and returns the `rules` of the table.'),
    table: name
      .refine((v) => /^[A-Za-z_][A-Za-z0-9_-]{0,60}$/.test(v), 'must be letters, digits, _ and -')
      .default('tsplay')
      .describe('Table of the family `inet`. tsplay manages the whole table.'),
    priority: int
      .default(-10)
      .describe('Priority of the chains. Lower values run first; other filters usually have 0.'),
    dest: path
      .refine((v) => /^\/[^"*?[\]]*\/[^/"*?[\]]+\.nft$/.test(v), 'must be an absolute path that ends in .nft')
      .default('/etc/nftables.d/tsplay.nft')
      .describe('File that keeps the table. /etc/nftables.conf includes its directory.'),
  })
  .superRefine((value, context) => {
    const needed = { present: ['comment', 'rule'], absent: ['comment'], info: [] } as const
    for (const key of needed[value.state])
      if (!value[key]) context.addIssue({ code: 'custom', message: 'is required', path: [key] })
  })

type Args = z.output<typeof args>

const specOf = ({ comment, rule = '', chain, state, table, priority, dest }: Args): NftSpec => ({
  wanted: { chain, rule: rule.trim(), comment },
  present: state === 'present',
  table,
  priority,
  dest,
})

/** Manages nftables rules in a dedicated table. */
export const nftables = defineModule({
  name: 'nftables',
  doc: {
    summary: 'Manage nftables rules in a separate table',
    description:
      'Rules are identified by their comments. The table is replaced atomically; other tables are not changed. The ' +
      'policy of its chains is accept. A packet that this table accepts can still be dropped by another table. Rules ' +
      'apply immediately and are saved for the service `nftables`, which is neither started nor enabled.',
    examples: [
      '- name: Allow the API from the cluster only\n' +
        '  nftables: { comment: k3s api, rule: "tcp dport 6443 ip saddr != 10.0.0.0/24 drop" }',
      '- name: Remove a rule\n  nftables: { comment: k3s api, state: absent }',
      '- name: List the rules\n  nftables: { state: info }\n  register: ours',
    ],
  },
  args,
  probe: (host, { table, dest }: Args) => probeNftables(host, { table, dest }),
  diff: (args, state) => (args.state === 'info' ? undefined : planNftables(specOf(args), state)),
  async apply(host, args, { data }) {
    await applyNftables(host, specOf(args), data)
    return { rules: data.rules }
  },
  result: (_args, { savedRules, service, included }) => ({
    rules: savedRules,
    service: service || null,
    included,
  }),
})
