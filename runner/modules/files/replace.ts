import { z } from 'zod'
import { substitute } from '../../expression/jinja/values/regex.js'
import { singleDiff } from '../kit/ansible-result.js'
import { patternOf } from '../kit/expressions.js'
import { reveal, secretText, text } from '../kit/schema.js'
import { editsSharedFile } from '../kit/shared-file.js'
import {
  checkEdit,
  checkRegExp,
  editedPath,
  failMissing,
  missingFile,
  planText,
  probedText,
  probeEdit,
  textArgs,
} from './edit/edit.js'
import { editMessage } from './edit/edit-result.js'
import { applyFile } from './lib/apply.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import type { FileProbeResult } from './lib/probe.js'
import { fileFields } from './lib/result.js'

const args = z
  .strictObject({
    ...textArgs,
    regexp: text.describe(
      'Regular expression to search for. `^` and `$` match at the beginning and end of each line.',
    ),
    replace: secretText
      .default('')
      .describe('Replacement text. `\\1` and `\\g<name>` insert groups. Default: matches are removed.'),
    after: text
      .optional()
      .describe('Replace only after the first match of this expression, in which `.` matches newlines.'),
    before: text
      .optional()
      .describe('Replace only before the first match of this expression, in which `.` matches newlines.'),
  })
  .superRefine((value, context) => {
    checkEdit(value, context)
    for (const key of ['regexp', 'after', 'before'] as const) checkRegExp(value[key], key, context)
  })

type Args = z.output<typeof args>

/** Replaces all matches of a regular expression in a file. */
export const replace = editsSharedFile({
  name: 'replace',
  doc: {
    summary: 'Replace all matches of a regular expression in a file',
    description: 'The task is idempotent only if the replacement does not match `regexp` again.',
    examples: [
      "- name: Remove swap from fstab\n  replace: { path: /etc/fstab, regexp: '^([^#].*\\sswap\\s.*)$', replace: '# \\1' }",
    ],
  },
  args,
  aliases: { destfile: 'path' },
  canPrefetch: true,
  ansibleDiff: singleDiff,
  probe: (host, args: Args) => probeEdit(host, args),
  diff(args, probed) {
    if (probed.file.kind === 'absent') return missingFile(probed.path, `replace in ${probed.path}`)
    return planText(args, probed, editText(args, probedText(probed)).text)
  },
  filesRead: pathsRead,
  filesWritten: ({ data }) => filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  apply(host, args, { data, requires }) {
    if (requires?.length && data.kind === 'attributes') return failMissing(editedPath(args))
    return applyFile(host, data)
  },
  result(args, probed) {
    const fields = fileFields(probed.path, probed.file)
    return probed.file.kind === 'absent' ? fields : { ...fields, msg: messageOf(args, probed), rc: 0 }
  },
})

/** Returns the same `msg` as Ansible. */
function messageOf(args: Args, probed: FileProbeResult): string {
  const body = probedText(probed)
  const { text, count, found } = editText(args, body)
  const { after = '', before = '' } = args
  const part = after && before ? '(?P<subsection>.*?)' : '(?P<subsection>.*)'
  if (!found) return `Pattern for before/after params did not match the given file: ${after}${part}${before}`
  return editMessage(args, probed, text === body ? '' : `${count} replacements made`)
}

/** Returns the edited text, the number of replacements, and whether the section between `after` and `before` was found. */
function editText(args: Args, body: string) {
  const part = section(args, body)
  if (!part) return { text: body, count: 0, found: false }
  const [from, to] = part
  const { text, count } = replaceMatches(args, body.slice(from, to))
  return { text: body.slice(0, from) + text + body.slice(to), count, found: true }
}

function replaceMatches(args: Args, body: string): { text: string; count: number } {
  const pattern = patternOf(args, args.regexp, 'gm')
  const matches = pattern.all(body)
  return { text: substitute(body, matches, pattern.replacement(reveal(args.replace))), count: matches.length }
}

/** Returns the offsets of the section between `after` and `before`, or undefined if they do not match. */
function section(args: Args, body: string): [number, number] | undefined {
  const { after = '', before = '' } = args
  const opening = patternOf(args, after, 's').first(body)
  if (!opening) return undefined
  const start = opening.index + opening[0].length
  if (before === '') return [start, body.length]
  const closing = patternOf(args, before, 'gs')
  // Without `after`, Ansible uses the last match of `before`.
  const stop =
    after === '' ? closing.all(body).at(-1) : Object.assign(closing.regex, { lastIndex: start }).exec(body)
  return stop ? [start, stop.index] : undefined
}
