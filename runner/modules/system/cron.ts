import { z } from 'zod'
import { creation } from '../../changes.js'
import { planText, probedLines } from '../files/edit/edit.js'
import { areSameLines, joinLines, withLf } from '../files/edit/lines.js'
import { applyTextFile } from '../files/edit/text-file.js'
import { applyFile } from '../files/lib/apply.js'
import type { FileChanges } from '../files/lib/plan.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { decodeText, encodeText } from '../files/lib/text-bytes.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../kit/module.js'
import { changedExit, mustRun, outputText } from '../kit/outcome.js'
import { bool, name, owner, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { editCrontab, namesIn } from './lib/crontab.js'

const field = text.refine((v) => /^[A-Za-z0-9*,/-]+$/.test(v), 'is not a time of cron').default('*')

const timeFields = ['minute', 'hour', 'day', 'month', 'weekday'] as const

const args = z
  .strictObject({
    name: name.describe('Name that identifies the entry, kept in a comment above it.'),
    job: z
      .union([name, z.literal('')])
      .optional()
      .describe('Command to run or, with `env`, value of the variable.'),
    minute: field,
    hour: field,
    day: field,
    month: field,
    weekday: field,
    special_time: z.enum(['reboot', 'yearly', 'annually', 'monthly', 'weekly', 'daily', 'hourly']).optional(),
    state: z.enum(['present', 'absent']).default('present'),
    disabled: bool.default(false).describe('Comment the job out.'),
    env: bool.default(false).describe('Manage an environment variable of the crontab instead of a job.'),
    user: owner
      .optional()
      .describe('Owner of the crontab. With `cron_file`, the user that runs the job (default root).'),
    cron_file: name
      .refine((v) => /^(\/etc\/cron\.d\/)?[^./][^/]*$/.test(v), 'must be a name in /etc/cron.d')
      .optional()
      .describe(
        'File in /etc/cron.d to use instead of the crontab of a user. It is removed with its last entry. The cron of ' +
          'Debian reads only names of letters, digits, `_` and `-`.',
      ),
    backup: bool
      .default(false)
      .describe('Keep a copy of the previous crontab: next to `cron_file`, or in /tmp.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    for (const key of timeFields)
      if (value.state === 'present' && value.special_time !== undefined && value[key] !== '*')
        issue('cannot be used together with special_time', key)
    if (value.state === 'present' && value.env && value.disabled)
      issue('cannot be used with env: use state: absent', 'disabled')
    if (value.state === 'present' && (value.env ? value.job === undefined : !value.job))
      issue('is required', 'job')
    if (value.env && !/^[A-Za-z_][A-Za-z0-9_]*$/.test(value.name))
      issue('is not the name of a variable', 'name')
  })

type Args = z.output<typeof args>

const findCrontab = `PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
command -v crontab >/dev/null 2>&1 || { echo 'crontab is not installed on this host' >&2; exit 1; }
cron() {
  if [ -n "$user" ]; then crontab -u "$user" "$@"; else crontab "$@"; fi
}
`

// `crontab -l` also fails if the user has no crontab, so its message is needed to detect a real error.
const probeScript = shellScript(
  'probe-crontab',
  'probe',
  ['user'],
  `command -v crontab >/dev/null 2>&1 || { echo none; exit 0; }
${findCrontab}echo there
if ! cron -l 2>/dev/null; then
  table=$(cron -l 2>&1) && exit 1
  case $table in
    *'no crontab for'* | *"can't open"*) exit 0 ;;
  esac
  printf '%s\\n' "$table" >&2
  exit 1
fi`,
)

const applyScript = shellScript(
  'write-crontab',
  'apply',
  ['user', 'content', 'before', 'backup'],
  `${findCrontab}old=$(cron -l 2>/dev/null) || old=''
if [ "$old" != "$before" ]; then
  echo 'the crontab has changed since it was read' >&2
  exit ${changedExit}
fi
saved=''
if [ "$backup" = yes ] && [ -n "$old" ]; then
  saved=$(mktemp /tmp/crontab.XXXXXX) && printf '%s\\n' "$old" >"$saved" || exit 1
fi
printf '%s' "$content" | cron - || exit 1
printf '%s' "$saved"`,
)

type State =
  | { readonly kind: 'file'; readonly probed: FileProbeResult }
  | { readonly kind: 'table'; readonly lines: readonly string[] }
  | { readonly kind: 'none' }
type Changes =
  | { readonly file: FileChanges; readonly isEmpty: boolean }
  | { readonly before: string; readonly table: string }

const fileOf = ({ cron_file = '' }: Args) =>
  cron_file.startsWith('/') ? cron_file : `/etc/cron.d/${cron_file}`

/** Joins lines as Ansible does: with LF, and without empty lines at the end. */
const tableOf = (lines: readonly string[]) =>
  withLf(lines).replace(/\n+$/, lines.length > 1 || lines[0] ? '\n' : '')

/** Manages cron jobs. */
export const cron = editsSharedFile({
  name: 'cron',
  doc: {
    summary: 'Manage cron jobs',
    examples: [
      '- name: Schedule etcd snapshots\n  cron: { name: etcd snapshot, minute: "0", hour: "*/6", job: /usr/local/bin/k3s etcd-snapshot save, cron_file: k3s }',
    ],
  },
  args,
  aliases: { value: 'job', dom: 'day', dow: 'weekday' },
  async prepare(args: Args) {
    if (isAnsibleTask(args) && args.special_time && timeFields.some((key) => args[key] !== '*'))
      throw new ModuleFailure('special_time cannot be used together with a time or a date')
    return args
  },
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    if (args.cron_file !== undefined)
      return {
        kind: 'file',
        probed: await probeFile(host, { path: fileOf(args), contentLimit: 1024 * 1024 }),
      }
    const { stdout } = await host.query(probeScript({ user: args.user ?? '' }))
    const [head, ...lines] = decodeText(stdout)
      .replace(isAnsibleTask(args) ? /\n$/ : /[\r\n]+$/, '')
      .split('\n')
    return head === 'none' ? { kind: 'none' } : { kind: 'table', lines }
  },
  diff(args, state): Change<Changes> | undefined {
    if (state.kind === 'none')
      return args.state === 'absent'
        ? undefined
        : {
            summary: [creation(`the job ${args.name}`, 'add')],
            requires: ['command:crontab'],
            data: { before: '', table: '' },
          }
    if (state.kind === 'file') {
      const before = probedLines(state.probed)
      const after = editCrontab({ ...args, userField: args.user ?? 'root' }, before.lines)
      if (state.probed.file.kind === 'absent' && after.length === 0) return undefined
      // cron ignores a last line without a line break.
      const isRewritten =
        isAnsibleTask(args) && (before.endings.at(-1) === '' || !areSameLines(after, before.lines))
      const text = isRewritten ? tableOf(after) : joinLines(before, after).replace(/(?<=[^\n])$/, '\n')
      const change = planText({ backup: args.backup }, state.probed, text)
      const isEmpty = after.every((line) => line.trim() === '') && !(args.env && isAnsibleTask(args))
      return change && { ...change, data: { file: change.data, isEmpty } }
    }
    const lines = editCrontab({ ...args, userField: '' }, state.lines)
    if (areSameLines(lines, state.lines)) return undefined
    const [before, after] = [withLf(state.lines), isAnsibleTask(args) ? tableOf(lines) : withLf(lines)]
    return {
      summary: [`change the crontab of ${args.user ?? 'this user'}`],
      differences: [{ subject: 'crontab', before, after }],
      data: { before: before.replace(/\n+$/, ''), table: after },
    }
  },
  async apply(host, args, { data, requires }) {
    if ('file' in data) {
      // Write the file even if it is removed next, so that the backup is made and concurrent changes are detected.
      const fields = await applyFile(host, data.file)
      if (data.isEmpty) await applyTextFile(host, { remove: fileOf(args) })
      return fields
    }
    if (requires?.length)
      throw new ModuleFailure('crontab is not installed on this host', {}, 'install the package cron')
    const { user = '', backup } = args
    const values = {
      user,
      content: encodeText(data.table),
      before: encodeText(data.before),
      backup: backup ? 'yes' : 'no',
    }
    const saved = outputText((await mustRun(host, applyScript(values), 'write the crontab')).stdout)
    return saved === '' ? {} : { backup_file: saved }
  },
  result(args, state) {
    const lines =
      state.kind === 'file' ? probedLines(state.probed).lines : 'lines' in state ? state.lines : []
    return { name: args.name, state: args.state, ...namesIn(editCrontab({ ...args, userField: '' }, lines)) }
  },
})
