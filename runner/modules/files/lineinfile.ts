import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import type { ResultFields } from '../kit/module.js'
import { bool, reveal, secretText, text } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import {
  checkEdit,
  checkRegExp,
  editArgs,
  editedPath,
  failMissing,
  insertionIndex,
  missingFile,
  planText,
  probedLines,
  probedText,
  probeEdit,
} from './edit/edit.js'
import { editMessage, withBackup } from './edit/edit-result.js'
import { linePattern } from './edit/line-pattern.js'
import { type Lines, rawLines, spliceLines, splitLines } from './edit/lines.js'
import { applyFile } from './lib/apply.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import type { FileProbeResult } from './lib/probe.js'
import { fileFields } from './lib/result.js'

const args = z
  .strictObject({
    ...editArgs,
    line: secretText
      .optional()
      .describe(
        'The line to insert or, with `state: absent`, to remove. Several lines are inserted together.',
      ),
    regexp: text
      .optional()
      .describe(
        'Regular expression. The last matching line is replaced; with `state: absent`, all matching lines are ' +
          'removed.',
      ),
    search_string: text.optional().describe('Like `regexp`, but plain text that the line contains.'),
    state: z.enum(['present', 'absent']).default('present'),
    backrefs: bool
      .default(false)
      .describe(
        'Expand `\\1` and `\\g<name>` in `line` to the groups of `regexp`. Without a match, nothing changes.',
      ),
    firstmatch: bool.default(false).describe('Use the first matching line instead of the last.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    checkEdit(value, context)
    checkRegExp(value.regexp, 'regexp', context)
    if (value.state === 'present' && value.line === undefined)
      issue('is required with state: present', 'line')
    if (value.regexp !== undefined && value.search_string !== undefined)
      issue('cannot be used together with regexp', 'search_string')
    if (
      value.state === 'absent' &&
      [value.line, value.regexp, value.search_string].every((v) => v === undefined)
    )
      issue('needs line, regexp or search_string', 'state')
    if (value.backrefs && value.regexp === undefined) issue('needs regexp', 'backrefs')
  })

type Args = z.output<typeof args>

/** Manages a line in a text file. */
export const lineinfile = editsSharedFile({
  name: 'lineinfile',
  doc: {
    summary: 'Add, replace or remove a line in a text file',
    examples: [
      "- name: Remove swap from fstab\n  lineinfile: { path: /etc/fstab, regexp: '\\sswap\\s', state: absent }",
      '- name: Set the limit\n  lineinfile: { path: /etc/x.conf, regexp: "^limit=", line: limit=5, create: true, mode: "0644" }',
    ],
  },
  args,
  aliases: { regex: 'regexp', value: 'line', destfile: 'path' },
  canPrefetch: true,
  probe: (host, args: Args) => probeEdit(host, args),
  diff(args, probed) {
    if (probed.file.kind === 'absent' && (!args.create || args.state === 'absent')) {
      if (args.state === 'absent') return undefined
      return missingFile(probed.path, `add a line to ${probed.path}`)
    }
    const text = editText(args, probedLines(probed))
    return probed.file.kind === 'absent' && text === '' ? undefined : planText(args, probed, text)
  },
  filesRead: pathsRead,
  filesWritten: ({ data }) => filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, args, change) {
    if (change.requires?.includes(`file:${change.data.kind === 'attributes' ? change.data.path : ''}`))
      return failMissing(editedPath(args))
    return withBackup(await applyFile(host, change.data))
  },
  result: (args, probed) => ({
    ...fileFields(probed.path, probed.file),
    backup: '',
    ...resultFields(args, probed),
  }),
})

const editText = (args: Args, before: Lines): string =>
  args.state === 'absent' ? withoutLine(args, before) : withLine(args, before)

/** Returns Ansible's `msg`, and with `state: absent` the number of removed lines as `found`. */
function resultFields(args: Args, probed: FileProbeResult): ResultFields {
  if (probed.file.kind === 'absent' && args.state === 'absent') return { msg: 'file not present' }
  const before = probedLines(probed)
  const text = editText(args, before)
  const found = before.lines.length - splitLines(text).lines.length
  if (args.state === 'absent')
    return { msg: editMessage(args, probed, found > 0 ? `${found} line(s) removed` : ''), found }
  const message = text === probedText(probed) ? '' : found < 0 ? 'line added' : 'line replaced'
  return { msg: editMessage(args, probed, message) }
}

type LineMatcher = (line: string, at: number) => boolean

function matcherOf(args: Args, before: Lines): LineMatcher | undefined {
  const { regexp, search_string } = args
  if (regexp !== undefined) {
    const { matches } = linePattern(args, regexp, before)
    return (_, at) => matches(at)
  }
  return search_string === undefined ? undefined : (line) => line.includes(search_string)
}

function withoutLine(args: Args, before: Lines): string {
  const matches = matcherOf(args, before) ?? ((line: string) => line === reveal(args.line!))
  return rawLines(before)
    .filter((_, at) => !matches(before.lines[at]!, at))
    .join('')
}

/**
 * Follows Ansible's rules: replaces the matching line, or else inserts the line unless it already exists. Unlike Ansible, which
 * adds a multi-line value again on every run, it detects that those lines are already present.
 */
function withLine(args: Args, before: Lines): string {
  const { lines } = before
  const wanted = reveal(args.line!)
  const split = (text: string) => text.split(isAnsibleTask(args) ? '\n' : /\r?\n/)
  const linesOf = (text: string) => split(text.replace(isAnsibleTask(args) ? /\n$/ : /\r?\n$/, ''))
  const matches = matcherOf(args, before)
  const at =
    matches === undefined ? -1 : args.firstmatch ? lines.findIndex(matches) : lines.findLastIndex(matches)
  const expands = at >= 0 && args.backrefs
  const newLines = linesOf(expands ? linePattern(args, args.regexp!, before).expand(at, wanted) : wanted)
  const start = lines.findLastIndex(
    (_, from) =>
      (at < 0 || (from <= at && at < from + newLines.length)) &&
      newLines.every(
        (line, i) => line === lines[from + i] || `${line}\n` === lines[from + i] + before.endings[from + i]!,
      ),
  )
  if (start >= 0) return spliceLines(args, before, start, newLines.length, newLines)
  if (at >= 0) return spliceLines(args, before, at, 1, newLines)
  if (args.backrefs) return rawLines(before).join('')
  return spliceLines(
    args,
    before,
    insertionIndex(args, before, args.firstmatch) ?? lines.length,
    0,
    split(wanted),
  )
}
