import { hash } from 'node:crypto'
import type { z } from 'zod'
import { expressionOf } from '../../../expression/javascript/regex.js'
import { toRegex } from '../../../expression/jinja/values/regex.js'
import type { Change, ProbeHost } from '../../kit/module.js'
import { ModuleFailure } from '../../kit/module.js'
import { attributes, backupArg, bool, path, text } from '../../kit/schema.js'
import { attributesOf, onlyMode, type WantedAttributes } from '../lib/attributes.js'
import { contentOf } from '../lib/content.js'
import { type FileChanges, planFile } from '../lib/plan.js'
import { editRequest, type FileProbeResult, maxEditBytes, probeFile } from '../lib/probe.js'
import { needsPolicyContext } from '../lib/selinux-context.js'
import { decodeText } from '../lib/text-bytes.js'
import { validateArg, validatorOf } from '../lib/validate.js'
import { linePattern } from './line-pattern.js'
import { areSameLines, joinLines, type Lines, splitLines } from './lines.js'

/** The arguments shared by all modules that edit an existing file. */
export const textArgs = {
  path: path.optional().describe('Path of the file.'),
  dest: path.optional().describe('Alias of `path`.'),
  name: path.optional().describe('Alias of `path`.'),
  backup: backupArg,
  validate: validateArg,
  ...attributes,
}

/** The arguments shared by modules that insert lines at a position. */
export const editArgs = {
  ...textArgs,
  insertafter: text
    .optional()
    .describe(
      'Insert after the last line that matches this regular expression. `EOF`: at the end of the file.',
    ),
  insertbefore: text
    .optional()
    .describe(
      'Insert before the last line that matches this regular expression. `BOF`: at the beginning of the ' +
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
  /** Whether a symlink stays when the text changes. Defaults to true. */
  readonly follow?: boolean
  readonly validate?: string | undefined
}

interface EditArgs extends TextArgs {
  readonly insertafter?: string | undefined
  readonly insertbefore?: string | undefined
  readonly create: boolean
}

/** Validates the arguments that all editing modules share. */
export function checkEdit(value: Partial<EditArgs>, context: z.RefinementCtx): void {
  const issue = (message: string) => context.addIssue({ code: 'custom', message })
  if ([value.path, value.dest, value.name].filter((v) => v !== undefined).length !== 1)
    issue('path is required')
  if (value.insertafter !== undefined && value.insertbefore !== undefined)
    issue('insertafter and insertbefore cannot be used together')
  for (const key of ['insertafter', 'insertbefore'] as const) checkRegExp(value[key], key, context)
}

/** Reports an issue if `source` is a regular expression in neither language. */
export function checkRegExp(source: string | undefined, key: string, context: z.RefinementCtx): void {
  if (source === undefined) return
  const problemWith = (compile: (source: string) => RegExp): string | undefined => {
    try {
      return void compile(source)
    } catch (error) {
      return (error as Error).message
    }
  }
  const message = problemWith(expressionOf) && problemWith(toRegex)
  if (message) context.addIssue({ code: 'custom', message, path: [key] })
}

export const editedPath = (args: TextArgs) => (args.path ?? args.dest ?? args.name)!

/**
 * Fetches the file's state and content in one round trip and computes the SHA-256 locally. Follows symlinks, as Ansible does.
 */
export async function probeEdit(host: ProbeHost, args: TextArgs): Promise<FileProbeResult> {
  const probed = await probeFile(host, editRequest(editedPath(args), needsPolicyContext(args)))
  if (probed.content === undefined) return probed
  const sha256 = hash('sha256', probed.content)
  return { ...probed, file: { ...probed.file, sha256 } }
}

/** Returns the lines of the probed file, or none if it is absent. @throws ModuleFailure if it cannot be edited */
export function probedLines(probed: FileProbeResult): Lines {
  return splitLines(probedText(probed))
}

/** Returns the text of the probed file, or '' if it is absent. @throws ModuleFailure if it cannot be edited */
export function probedText({ file, content, path }: FileProbeResult): string {
  if (file.kind === 'absent' || file.size === 0) return ''
  if (file.kind !== 'file') throw new ModuleFailure(`${path} is a ${file.kind}, not a file`)
  if (content === undefined)
    throw new ModuleFailure(`${path} has ${file.size} bytes: the limit is ${maxEditBytes}`)
  return decodeText(content)
}

/** Plans writing the edited lines. If no line differs, only the attributes can change. */
export function planEdit(
  args: TextArgs,
  probed: FileProbeResult,
  before: Lines,
  after: readonly string[],
  text = joinLines(before, after, args),
): Change<FileChanges> | undefined {
  const isUnchanged = areSameLines(after, before.lines)
  if (probed.file.kind === 'absent' && isUnchanged) return undefined
  return planText(args, probed, isUnchanged ? (probed.content ?? Buffer.alloc(0)) : text)
}

/** Plans replacing the probed file's content with `body`. */
export function planText(
  args: TextArgs,
  probed: FileProbeResult,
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
      replacesLink: args.follow === false,
      edited: true,
      parents: args.create ?? false,
    },
    probed,
  )
}

/** Returns the change for a missing file without `create`. An earlier task may still create the file. */
export function missingFile(path: string, action: string): Change<FileChanges> {
  return {
    summary: [action],
    requires: [`file:${path}`],
    data: { kind: 'attributes', path, set: onlyMode('0644'), follow: true },
  }
}

/** Fails the apply step for a file that was missing at the probe. @throws ModuleFailure */
export function failMissing(path: string): never {
  throw new ModuleFailure(`${path} does not exist`, { path }, 'to create it, set create: true')
}

/** Returns the index at which to insert new lines, or undefined for the end of the file. */
export function insertionIndex(args: EditArgs, text: Lines, firstMatch = false): number | undefined {
  const { insertafter, insertbefore } = args
  if (insertbefore === 'BOF' || insertafter === 'BOF') return 0
  const source = insertafter ?? insertbefore
  if (source === undefined || source === 'EOF') return undefined
  const { matches } = linePattern(args, source, text)
  const at = text.lines[firstMatch ? 'findIndex' : 'findLastIndex']((_, index) => matches(index))
  if (at < 0) return undefined
  return insertafter === undefined ? at : at + 1
}
