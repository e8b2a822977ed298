import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { bool, name, reveal, secretLine } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import {
  checkEdit,
  editedPath,
  failMissing,
  missingFile,
  planEdit,
  planText,
  probedLines,
  probeEdit,
  textArgs,
} from './edit/edit.js'
import { editIni } from './edit/ini.js'
import { areSameLines, withLf } from './edit/lines.js'
import { applyFile } from './lib/apply.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import type { FileProbeResult } from './lib/probe.js'
import { fileFields } from './lib/result.js'

const args = z
  .strictObject({
    ...textArgs,
    section: name
      .refine((v) => !v.includes(']'), 'must not contain ]')
      .nullable()
      .transform((v) => v ?? undefined)
      .optional()
      .describe('Section name. Default: the lines before the first section.'),
    option: name
      .refine((v) => !/[=[]/.test(v), 'must not contain = or [')
      .optional()
      .describe('Option name. Without it, the whole section is created or removed.'),
    value: secretLine.optional(),
    values: z.array(secretLine).optional().describe('Several values: one line for each.'),
    exclusive: bool.default(true).describe('Remove other values of the option.'),
    state: z.enum(['present', 'absent']).default('present'),
    create: bool.default(true).describe('Create the file and its parent directories if they do not exist.'),
    allow_no_value: bool.default(false).describe('Allow an option without a value.'),
    modify_inactive_option: bool
      .default(true)
      .describe('Replace a commented-out line of the option, if there is one.'),
    follow: bool
      .default(true)
      .describe(
        'If the file is a symbolic link, write to its target instead of replacing the link. In Jinja, the default is false.',
      ),
    no_extra_spaces: bool.default(false).describe('Write `option=value` instead of `option = value`.'),
    ignore_spaces: bool.default(false).describe('Do not change lines that differ only in spaces.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    checkEdit(value, context)
    const given = [value.value, value.values].filter((v) => v !== undefined).length
    if (given > 1) issue('cannot be used together with value', 'values')
    if (value.option === undefined && given > 0) issue('is required for a value', 'option')
    if (value.option === undefined && value.section === undefined) issue('set section or option', 'section')
    if (value.state === 'present' && value.option !== undefined && given === 0 && !value.allow_no_value)
      issue('is required, unless allow_no_value is set', 'value')
  })

type Args = z.output<typeof args>

/** Manages options in INI files. */
export const iniFile = editsSharedFile({
  name: 'ini_file',
  doc: {
    summary: 'Set or remove options and sections in INI files',
    examples: [
      '- name: Keep the journal in memory\n  ini_file: { path: /etc/systemd/journald.conf, section: Journal, option: Storage, value: volatile, no_extra_spaces: true }',
    ],
  },
  args,
  ansibleDefaults: { follow: false },
  canPrefetch: true,
  probe: (host, args: Args) => probeEdit(host, args),
  diff(args, probed) {
    if (probed.file.kind === 'absent' && args.state === 'absent' && (args.create || !isAnsibleTask(args)))
      return undefined
    if (probed.file.kind === 'absent' && !args.create)
      return missingFile(probed.path, `set an option in ${probed.path}`)
    const before = probedLines(probed)
    const after = editLines(args, before.lines)
    if (!isAnsibleTask(args)) return planEdit(args, probed, before, after)
    // Ansible writes LF and no byte order mark, and always ends the last line.
    const text = withLf(after).replace(/^\uFEFF/, '')
    return before.endings.at(-1) === ''
      ? planText(args, probed, text)
      : planEdit(args, probed, before, after, text)
  },
  filesRead: pathsRead,
  filesWritten: ({ data }) => filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  apply(host, args, { data, requires }) {
    if (data.kind === 'attributes' && requires?.includes(`file:${data.path}`))
      return failMissing(editedPath(args))
    return applyFile(host, data)
  },
  result: (args, probed) => ({ ...fileFields(probed.path, probed.file), msg: messageOf(args, probed) }),
})

/** Returns the lines after the edit. */
function editLines(args: Args, lines: readonly string[]): readonly string[] {
  const values = (args.values ?? (args.value === undefined ? [] : [args.value])).map(reveal)
  return editIni({ ...args, values }, lines)
}

/** Returns the same `msg` as Ansible. */
function messageOf(args: Args, probed: FileProbeResult): string {
  if (probed.file.kind === 'absent' && args.state === 'absent') return 'OK'
  const { lines } = probedLines(probed)
  const after = editLines(args, lines)
  if (areSameLines(after, lines)) return 'OK'
  const countSections = (of: readonly string[]) => of.filter((line) => /^\s*\[/.test(line)).length
  if (countSections(after) > countSections(lines))
    return args.option === undefined ? 'only section added' : 'section and option added'
  if (args.option === undefined) return 'section removed'
  return after.length > lines.length ? 'option added' : 'option changed'
}
