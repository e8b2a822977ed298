import { z } from 'zod'
import { planEdit, probedLines, probeEdit } from '../files/edit/edit.js'
import { applyFile } from '../files/lib/apply.js'
import { inTaskOf } from '../kit/ansible-task.js'
import { bool, name, path } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { type Limit, setLimit } from './lib/limits.js'

const items = [
  ...['core', 'data', 'fsize', 'memlock', 'nofile', 'rss', 'stack', 'cpu', 'nproc', 'as', 'maxlogins'],
  ...['maxsyslogins', 'priority', 'locks', 'sigpending', 'msgqueue', 'nice', 'rtprio', 'chroot'],
] as const

const word = name.refine((v) => /^[^\s#]+$/.test(v), 'must be one word')

const args = z
  .strictObject({
    domain: word.describe('User name, `@` and a group name, `*`, or a range of IDs, as in limits.conf(5).'),
    limit_type: z.enum(['soft', 'hard', '-']).describe('Type of the limit. `-` sets both.'),
    limit_item: z.enum(items).describe('Resource to limit, as in limits.conf(5).'),
    value: word.describe('The limit: a number, or `unlimited`.'),
    use_max: bool.default(false).describe('Keep the existing limit if it is higher.'),
    use_min: bool.default(false).describe('Keep the existing limit if it is lower.'),
    comment: name.optional().describe('Comment at the end of the line.'),
    dest: path
      .default('/etc/security/limits.conf')
      .describe('File to change. It is created if it does not exist.'),
    backup: bool.default(false).describe('Keep a copy of the previous file.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const isNice = value.limit_item === 'nice' || value.limit_item === 'priority'
    const isValid = isNice
      ? /^-?\d+$/.test(value.value) && Math.abs(Number(value.value) + 0.5) <= 19.5
      : /^(unlimited|infinity|-1|\d+)$/.test(value.value)
    if (!isValid) issue(isNice ? 'must be from -20 to 19' : 'must be a number or unlimited', 'value')
    if (value.use_max && value.use_min) issue('cannot be used together with use_max', 'use_min')
  })

type Args = z.output<typeof args>

const limitOf = (args: Args): Limit => ({ ...args, type: args.limit_type, item: args.limit_item })

/** Manages resource limits of users and groups. */
export const pamLimits = editsSharedFile({
  name: 'pam_limits',
  doc: {
    summary: 'Set resource limits of users and groups in limits.conf',
    description: 'The limit applies to new sessions.',
    examples: [
      '- name: Allow more open files\n  pam_limits: { domain: "*", limit_type: soft, limit_item: nofile, value: 65536 }',
    ],
  },
  args,
  canPrefetch: true,
  probe: (host, args: Args) => probeEdit(host, { path: args.dest, backup: args.backup }),
  diff(args, probed) {
    const before = probedLines(probed)
    return planEdit(
      inTaskOf(args, { backup: args.backup }),
      probed,
      before,
      setLimit(before.lines, limitOf(args)),
    )
  },
  async apply(host, _args, { data }) {
    const saved = await applyFile(host, data)
    return 'backup_file' in saved ? { backup_file: saved.backup_file } : {}
  },
  result: ({ dest }) => ({ dest }),
})
