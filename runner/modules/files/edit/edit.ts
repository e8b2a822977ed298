import { createHash } from 'node:crypto'
import type { z } from 'zod'
import { expressionOf } from '../../kit/expressions.js'
import type { Change, ProbeHost } from '../../kit/module.js'
import { ModuleFailure } from '../../kit/module.js'
import { attributes, bool, path, text } from '../../kit/schema.js'
import { attributesOf, onlyMode, type WantedAttributes } from '../lib/attributes.js'
import { contentOf } from '../lib/content.js'
import { type FileChanges, planFile } from '../lib/plan.js'
import { editBytes, editQuestion, type FileAnswer, probeFile } from '../lib/probe.js'
import { needsPolicyContext } from '../lib/selinux-context.js'
import { decodeText } from '../lib/text-bytes.js'
import { validateArg, validatorOf } from '../lib/validate.js'
import { joinLines, type Lines, splitLines } from './lines.js'

/** The arguments of every module that edits a file that is there. */
export const textArgs = {
  path: path.optional().describe('Path of the file.'),
  dest: path.optional().describe('Alias of `path`.'),
  name: path.optional().describe('Alias of `path`.'),
  backup: bool
    .default(false)
    .describe('Keep a copy of the previous file in the same directory, with the time in its name.'),
  validate: validateArg,
  ...attributes,
}

/** The arguments of a module that puts lines at a place. */
export const editArgs = {
  ...textArgs,
  insertafter: text
    .optional()
    .describe(
      'Insert after the last line that matches this JavaScript regular expression. `EOF`: at the end of the file.',
    ),
  insertbefore: text
    .optional()
    .describe(
      'Insert before the last line that matches this JavaScript regular expression. `BOF`: at the beginning of the ' +
        'file.',
    ),
  create: bool.default(false).describe('Create the file and its parent directories if they do not exist.'),
}

interface TextArgs extends WantedAttributes {
  readonly create?: boolean | undefined
  readonly path?: string | undefined
  readonly dest?: string | undefined
  readonly name?: string | undefined
  readonly backup: boolean
  readonly validate?: string | undefined
}

interface EditArgs extends TextArgs {
  readonly insertafter?: string | undefined
  readonly insertbefore?: string | undefined
  readonly create: boolean
}

/** The rules that hold for every editing module. */
export function checkEdit(value: Partial<EditArgs>, context: z.RefinementCtx): void {
  const issue = (message: string) => context.addIssue({ code: 'custom', message })
  if ([value.path, value.dest, value.name].filter((v) => v !== undefined).length !== 1)
    issue('path is required')
  if (value.insertafter !== undefined && value.insertbefore !== undefined)
    issue('insertafter and insertbefore cannot be used together')
  for (const key of ['insertafter', 'insertbefore'] as const) checkRegExp(value[key], key, context)
}

/** Reports text that is no regular expression. */
export function checkRegExp(source: string | undefined, key: string, context: z.RefinementCtx): void {
  if (source === undefined) return
  try {
    expressionOf(source)
  } catch (error) {
    const message = `${(error as Error).message}`
    context.addIssue({ code: 'custom', message, path: [key] })
  }
}

export const editedPath = (args: TextArgs) => (args.path ?? args.dest ?? args.name)!

/**
 * One round trip; the file's content comes with it, so the host need not compute its SHA-256. A link is followed, as in Ansible.
 */
export async function probeEdit(host: ProbeHost, args: TextArgs): Promise<FileAnswer> {
  const answer = await probeFile(host, editQuestion(editedPath(args), needsPolicyContext(args)))
  if (answer.content === undefined) return answer
  const sha256 = createHash('sha256').update(answer.content).digest('hex')
  return { ...answer, file: { ...answer.file, sha256 } }
}

/** The lines of the file that was probed; none where there is none. @throws ModuleFailure for what cannot be edited */
export function linesOfAnswer(answer: FileAnswer): Lines {
  return splitLines(textOfAnswer(answer))
}

/** The whole text of the file that was probed; '' where there is none. @throws ModuleFailure for what cannot be edited */
export function textOfAnswer({ file, content, path }: FileAnswer): string {
  if (file.kind === 'absent' || file.size === 0) return ''
  if (file.kind !== 'file') throw new ModuleFailure(`${path} is a ${file.kind}, not a file`)
  if (content === undefined)
    throw new ModuleFailure(`${path} has ${file.size} bytes: the limit is ${editBytes}`)
  return decodeText(content)
}

/** What writing the edited lines would change; where none differs, only owner and mode. */
export function planEdit(
  args: TextArgs,
  answer: FileAnswer,
  before: Lines,
  after: readonly string[],
): Change<FileChanges> | undefined {
  const untouched =
    after.length === before.lines.length && after.every((line, at) => line === before.lines[at])
  if (answer.file.kind === 'absent' && untouched) return undefined
  return planText(args, answer, untouched ? (answer.content ?? Buffer.alloc(0)) : joinLines(before, after))
}

/** What writing a new text in the place of the one that was probed would change. */
export function planText(
  args: TextArgs,
  answer: FileAnswer,
  body: string | Buffer,
): Change<FileChanges> | undefined {
  const { backup } = args
  const content = contentOf(body)
  const validate = validatorOf(args.validate)
  return planFile(
    {
      attributes: attributesOf(args),
      content,
      backup,
      validate,
      follow: true,
      edited: true,
      parents: args.create ?? false,
    },
    answer,
  )
}

/** The file is not there, and `create` does not say to make it: an earlier task may bring it. */
export function missingFile(path: string, doing: string): Change<FileChanges> {
  return {
    summary: [doing],
    requires: [`file:${path}`],
    data: { kind: 'attributes', path, set: onlyMode('0644'), follow: true },
  }
}

/** Applying is only reached when the file was missing at the probe. @throws ModuleFailure */
export function failMissing(path: string): never {
  throw new ModuleFailure(`${path} does not exist`, { path }, 'to create it, set create: true')
}

/** Where new lines go: an index, or undefined for the end of the file. */
export function placeFor(args: EditArgs, lines: readonly string[], firstMatch = false): number | undefined {
  const { insertafter, insertbefore } = args
  if (insertbefore === 'BOF' || insertafter === 'BOF') return 0
  const source = insertafter ?? insertbefore
  if (source === undefined || source === 'EOF') return undefined
  const pattern = expressionOf(source)
  const at = firstMatch
    ? lines.findIndex((l) => pattern.test(l))
    : lines.findLastIndex((l) => pattern.test(l))
  if (at < 0) return undefined
  return insertafter === undefined ? at : at + 1
}

/** Python's `Match.expand`: `\\1`, `\\g<1>`, `\\g<name>`, `\\n` and `\\t`. */
export function expandMatch(template: string, match: RegExpMatchArray): string {
  return template.replace(
    /\\(?:(\d{1,2})|g<(\w+)>|([nt\\]))/g,
    (_, digits?: string, name?: string, char?: string) => {
      if (char !== undefined) return { n: '\n', t: '\t' }[char] ?? '\\'
      const key = digits ?? name!
      return (/^\d+$/.test(key) ? match[Number(key)] : match.groups?.[key]) ?? ''
    },
  )
}
