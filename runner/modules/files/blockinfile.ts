import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { patternOf } from '../kit/expressions.js'
import { bool, name, reveal, secretText } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import {
  checkEdit,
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
import { editMessage } from './edit/edit-result.js'
import { type Lines, rawLines, spliceLines, withLf } from './edit/lines.js'
import { applyFile } from './lib/apply.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import type { FileProbeResult } from './lib/probe.js'
import { fileFields } from './lib/result.js'

const args = z
  .strictObject({
    ...editArgs,
    block: secretText
      .default('')
      .describe('Lines to insert between the markers. If empty, the block is removed.'),
    marker: name
      .refine((v) => v.includes('{mark}'), 'must contain {mark}')
      .default('# {mark} ANSIBLE MANAGED BLOCK')
      .describe('Marker lines around the block. `{mark}` is replaced by `marker_begin` and `marker_end`.'),
    marker_begin: name.default('BEGIN'),
    marker_end: name.default('END'),
    prepend_newline: bool.default(false).describe('Add an empty line before the block, unless there is one.'),
    append_newline: bool.default(false).describe('Add an empty line after the block, unless there is one.'),
    state: z.enum(['present', 'absent']).default('present'),
  })
  .superRefine(checkEdit)

type Args = z.output<typeof args>

/** Manages a block of lines between two markers. */
export const blockinfile = editsSharedFile({
  name: 'blockinfile',
  doc: {
    summary: 'Insert, update or remove a block of lines between marker lines',
    description:
      'The default markers are Ansible’s, so blocks that Ansible has written are updated. With `(?m)`, `insertafter` and ' +
      '`insertbefore` may span lines, and their first match counts.',
    examples: [
      '- name: Add the nodes to /etc/hosts\n  blockinfile:\n    path: /etc/hosts\n    marker: "# {mark} tsplay nodes"\n    block: |\n      10.0.0.11 node1\n      10.0.0.12 node2',
    ],
  },
  args,
  aliases: { content: 'block', destfile: 'path' },
  canPrefetch: true,
  probe: (host, args: Args) => probeEdit(host, args),
  diff(args, probed) {
    const wanted = blockOf(args)
    if (probed.file.kind === 'absent') {
      const isNeeded = isAnsibleTask(args) ? !args.create || args.state === 'present' : wanted.length > 0
      if (!isNeeded) return undefined
      if (!args.create) return missingFile(probed.path, `edit a block in ${probed.path}`)
    }
    return planText(args, probed, withBlock(args, probedLines(probed), wanted))
  },
  filesRead: pathsRead,
  filesWritten: ({ data }) => filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  apply(host, args, change) {
    if (change.requires?.includes(`file:${change.data.kind === 'attributes' ? change.data.path : ''}`))
      return failMissing(editedPath(args))
    return applyFile(host, change.data)
  },
  result: (args, probed) => ({ ...fileFields(probed.path, probed.file), msg: messageOf(args, probed) }),
})

/** Returns the same `msg` as Ansible. */
function messageOf(args: Args, probed: FileProbeResult): string {
  const wanted = blockOf(args)
  if (withBlock(args, probedLines(probed), wanted) === probedText(probed))
    return editMessage(args, probed, '')
  const textChange = wanted.length === 0 ? 'Block removed' : 'Block inserted'
  return editMessage(args, probed, probed.file.kind === 'absent' ? 'File created' : textChange)
}

const markers = ({ marker, marker_begin, marker_end }: Args) => ({
  begin: marker.replaceAll('{mark}', marker_begin),
  end: marker.replaceAll('{mark}', marker_end),
})

/** Returns the block's lines including the markers, or no lines if the block should be absent. */
function blockOf(args: Args): string[] {
  const block = reveal(args.block).replace(/\n$/, '')
  if (args.state === 'absent' || block === '') return []
  const { begin, end } = markers(args)
  return [begin, ...block.split('\n'), end]
}

function withBlock(args: Args, before: Lines, wanted: readonly string[]): string {
  // Ansible takes a line for a marker, or for empty, only if it ends with LF.
  const lines = isAnsibleTask(args) ? rawLines(before) : before.lines.map((line) => `${line}\n`)
  const { begin, end } = markers(args)
  const [first = -1, last = -1] = [begin, end]
    .map((line) => lines.lastIndexOf(`${line}\n`))
    .sort((a, b) => a - b)
  const at = first < 0 ? (blockPosition(args, before) ?? lines.length) : first
  const count = first < 0 ? 0 : last - first + 1
  const isPadded = isAnsibleTask(args) ? args.state === 'present' : wanted.length > 0
  const pad = (isEnabled: boolean, neighbour = '\n') =>
    isPadded && isEnabled && neighbour !== '\n' ? [''] : []
  return spliceLines(args, before, at, count, [
    ...pad(args.prepend_newline, lines[at - 1]),
    ...wanted,
    ...pad(args.append_newline, lines[at + count]),
  ])
}

/** Returns the insertion index. A pattern with `(?m)` is matched against the whole file instead of each line. */
function blockPosition(args: Args, before: Lines): number | undefined {
  const { lines } = before
  const source = args.insertafter ?? args.insertbefore ?? ''
  if (!/^\(\?[a-z]*m[a-z]*\)/.test(source)) return insertionIndex(args, before)
  const text = isAnsibleTask(args) ? rawLines(before).join('') : withLf(lines)
  const match = patternOf(args, source).first(text)
  if (!match) return undefined
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length - 1
  return args.insertafter === undefined
    ? lineAt(match.index)
    : Math.min(lineAt(match.index + match[0].length) + 1, lines.length)
}
