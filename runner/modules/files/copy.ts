import { stat as statLocal } from 'node:fs/promises'
import { basename } from 'node:path'
import { z } from 'zod'
import { Secret } from '../../secrets/secret.js'
import { ifRemote } from '../kit/host-paths.js'
import { type Change, type Controller, defineModule, ModuleFailure } from '../kit/module.js'
import { attributes, bool, mode, modeOrPreserve, path, reveal } from '../kit/schema.js'
import { always } from '../kit/without-effect.js'
import { jsonText } from './edit/json.js'
import { applyFile } from './lib/apply.js'
import { attributesAfter, attributesOf, onlyMode } from './lib/attributes.js'
import { type Content, contentOf, contentOfFile, largeBytes } from './lib/content.js'
import { missingOwners } from './lib/missing-owners.js'
import { fileRead, fileWritten } from './lib/other-files.js'
import { applyPath } from './lib/path-apply.js'
import { type FileChanges, planFile } from './lib/plan.js'
import { type FileAnswer, parentOf, probeFile, shownBytes } from './lib/probe.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { validateArg, validatorOf } from './lib/validate.js'
import { probeRemote } from './tree/remote-tree.js'
import {
  applyTree,
  planTree,
  probeTree,
  readTree,
  type TreeChanges,
  type TreeState,
  type WantedTree,
} from './tree/tree.js'

const args = z
  .strictObject({
    src: z
      .string()
      .min(1)
      .optional()
      .describe(
        'File or directory to copy, from the controller or, with `remote_src`, from the host. If a directory ends in a ' +
          'slash, only its contents are copied.',
      ),
    content: z
      .union([
        z.string(),
        z.instanceof(Secret),
        z.number(),
        z.record(z.string(), z.unknown()),
        z.array(z.unknown()),
      ])
      .optional()
      .describe('Content of the file, instead of `src`. Mappings and lists are written as JSON.'),
    dest: path.describe(
      'Destination path on the host. If it is a directory or ends in a slash, the file keeps its name.',
    ),
    ...attributes,
    mode: modeOrPreserve
      .optional()
      .describe('File mode, octal or symbolic. `preserve`: the mode of the source file.'),
    directory_mode: mode.optional().describe('Mode of the directories that the task creates.'),
    backup: bool
      .default(false)
      .describe('Keep a copy of the previous file in the same directory, with the time in its name.'),
    force: bool
      .default(true)
      .describe('Replace existing files that differ. If false, only missing files are written.'),
    follow: bool
      .default(false)
      .describe('If the destination is a symbolic link, write to its target instead of replacing the link.'),
    remote_src: bool
      .default(false)
      .describe('`src` is a path on the host. Modes and symbolic links of a directory are kept.'),
    validate: validateArg,
    decrypt: always(true, 'files of the controller are always decrypted'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if ((value.src === undefined) === (value.content === undefined))
      context.addIssue({ code: 'custom', message: 'set either src or content' })
    if (value.src?.includes('\0')) issue('a path cannot contain a NUL byte', 'src')
    if (value.remote_src && value.src !== undefined && !/^(\/|~\/)/.test(value.src))
      issue('with remote_src it must be an absolute path', 'src')
    if (value.mode === 'preserve' && value.src === undefined) issue('mode: preserve needs src', 'mode')
    if (value.content !== undefined && value.dest.endsWith('/'))
      issue('with content, dest must be a file name, not a directory', 'dest')
  })

type Args = z.output<typeof args> & {
  /** Added by `prepare`. */
  readonly wanted?: Content
  readonly tree?: WantedTree
}

type State =
  | { readonly kind: 'file'; readonly answer: FileAnswer }
  | { readonly kind: 'tree'; readonly wanted: WantedTree; readonly tree: TreeState }
type Changes = FileChanges | { readonly kind: 'tree'; readonly work: TreeChanges }

/** Copies files to a host. */
export const copy = defineModule({
  name: 'copy',
  doc: {
    summary: 'Copy files, directories or text to the host',
    description:
      'Only files whose content differs are transferred. A new file is written to a temporary file in the same ' +
      'directory, verified by SHA-256, validated and then renamed, so the destination is never incomplete. Additional ' +
      'files in a destination directory are kept.',
    examples: [
      '- name: Configure k3s\n  copy:\n    content:\n      write-kubeconfig-mode: "0600"\n    dest: /etc/rancher/k3s/config.json\n    mode: "0600"',
      '- name: Copy the k3s binary\n  copy: { src: k3s, dest: /usr/local/bin/k3s, mode: "0755" }',
    ],
  },
  args: args as z.ZodType<Args>,
  sourceOnHost: ({ remote_src }) => ifRemote(remote_src),
  canPrefetch: true,
  prepare: (args, controller) => prepareCopy(args, controller),
  async probe(host, args: Args): Promise<State> {
    if (args.tree)
      return {
        kind: 'tree',
        wanted: args.tree,
        tree: await probeTree(host, args.dest, args.tree, needsPolicyContext(args), args.follow),
      }
    const base = args.src === undefined ? '' : basename(args.src)
    const from = args.remote_src ? args.src : undefined
    const contentLimit = args.wanted && args.wanted.size <= shownBytes && !args.wanted.secret ? shownBytes : 0
    const wantedSha = args.wanted?.sha256
    const policy = needsPolicyContext(args)
    const large = (args.wanted?.size ?? 0) >= largeBytes
    const question = {
      path: args.dest,
      base,
      from,
      contentLimit,
      wantedSha,
      follow: args.follow,
      policy,
      large,
    }
    // A final slash means what is in a folder.
    if (from !== undefined) return probeRemote(host, { ...question, base: from.endsWith('/') ? '' : base })
    return { kind: 'file', answer: await probeFile(host, question) }
  },
  diff(args, state): Change<Changes> | undefined {
    if (state.kind === 'file') return planCopy(args, state.answer)
    const change = planTree(args, state.wanted, state.tree)
    return change && { ...change, data: { kind: 'tree', work: change.data } }
  },
  filesRead: (state) => (state.kind === 'file' ? fileRead(state.answer) : undefined),
  filesWritten: ({ data }) => (data.kind === 'tree' ? undefined : fileWritten(data)),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, args, { data }) {
    if (data.kind === 'write' && data.spec.parents && !data.spec.before.parent) {
      const { set } = attributesAfter(
        { ...attributesOf(args), mode: args.directory_mode },
        data.spec.before,
        true,
      )
      await applyPath(host, { kind: 'directory', path: parentOf(data.spec.path), set, hasParent: false })
      return applyFile(host, { ...data, spec: { ...data.spec, parents: false } })
    }
    return data.kind === 'tree' ? applyTree(host, data.work) : applyFile(host, data)
  },
  result(_args, state) {
    if (state.kind === 'tree') return { dest: state.tree.root, path: state.tree.root, state: 'directory' }
    return fileFields(state.answer.path, state.answer.file)
  },
})

async function prepareCopy(args: Args, controller: Controller): Promise<Args> {
  if (args.content !== undefined) {
    const { content } = args
    if (content instanceof Secret || typeof content === 'string')
      return { ...args, wanted: contentOf(content) }
    return { ...args, wanted: contentOf(typeof content === 'number' ? `${content}` : jsonText(content)) }
  }
  if (args.remote_src) return args
  const found = controller.find('files', args.src!)
  const local = await statLocal(found)
  if (local.isDirectory())
    return { ...args, tree: await readTree(controller, found, args.src!.endsWith('/')) }
  const preserved = (local.mode & 0o7777).toString(8).padStart(4, '0')
  const mode = args.mode === 'preserve' ? { mode: preserved } : {}
  return { ...args, ...mode, wanted: await contentOfFile(controller, found) }
}

function planCopy(args: Args, answer: FileAnswer): Change<FileChanges> | undefined {
  const { source } = answer
  if (args.remote_src && source?.kind !== 'file') return missingSource(args, answer)
  const content = args.wanted ?? { from: reveal(args.src!), sha256: source!.sha256!, size: source!.size }
  const mode = args.mode === 'preserve' ? source!.mode : args.mode
  return planFile(
    {
      attributes: { ...attributesOf(args), mode },
      content,
      backup: args.backup,
      force: args.force,
      follow: args.follow,
      // A name that ends in a slash is that of a directory, which may be new.
      parents: args.dest.endsWith('/'),
      validate: validatorOf(args.validate),
    },
    answer,
  )
}

function missingSource(args: Args, { source, path, file }: FileAnswer): Change<FileChanges> {
  if (source && source.kind !== 'absent')
    throw new ModuleFailure(`${args.src} is not a file (${source.kind})`)
  const spec = {
    path,
    content: { from: args.src!, sha256: '' },
    attributes: onlyMode('0644'),
    before: file,
    backup: false,
    validate: '',
  }
  return {
    summary: [`copy ${args.src} to ${path}`],
    requires: [`file:${args.src}`],
    provides: [`file:${path}`],
    data: { kind: 'write', spec },
  }
}
