import { basename } from 'node:path'
import type { z } from 'zod'
import { stat as statLocal } from '../../disk.js'
import { Secret } from '../../secrets/secret.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { ifRemote } from '../kit/host-paths.js'
import {
  type Change,
  type Controller,
  defineModule,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
} from '../kit/module.js'
import { reveal } from '../kit/schema.js'
import { withMask } from './edit/diff-mask.js'
import { jsonText } from './edit/json.js'
import { attributesOf, onlyMode } from './lib/attributes.js'
import { probeChecksum } from './lib/checksum.js'
import { type Content, contentOf, contentOfFile, largeBytes, withDecryption } from './lib/content.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import { type FileChanges, planFile } from './lib/plan.js'
import { type FileProbeResult, maxDiffBytes, probeFile } from './lib/probe.js'
import { ansibleChecksum, reportedSums, withoutWriteChecksum } from './lib/reported-sums.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { validatorOf } from './lib/validate.js'
import type { PathState } from './path/probe.js'
import { planAnsibleTree, probeTop } from './tree/ansible-tree.js'
import { applyClosedTree, type ClosedTree } from './tree/closed-tree.js'
import { args } from './tree/copy-args.js'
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
import { applyWithParents } from './tree/with-parents.js'

type Args = z.output<typeof args> & {
  /** Added by `prepare`. */
  readonly wanted?: Content
  readonly tree?: WantedTree
  readonly sums?: ResultFields
}

type State =
  | ClosedTree
  | { readonly kind: 'file'; readonly probed: FileProbeResult; readonly sums?: ResultFields | undefined }
  | { readonly kind: 'tree'; readonly wanted: WantedTree; readonly tree: TreeState; readonly top?: PathState }
type Changes = FileChanges | ClosedTree | { readonly kind: 'tree'; readonly work: TreeChanges }

/** Copies files to a host. */
export const copy = defineModule({
  name: 'copy',
  doc: {
    summary: 'Copy files, directories or text to the host',
    description:
      'Only files whose content differs are transferred. A new file is written to a temporary file in the same ' +
      'directory, verified by SHA-256, validated and then renamed, so the destination is never incomplete. Additional ' +
      'files in a destination directory are kept. In Jinja, the copy of a remote directory writes into a file that has hard links.',
    examples: [
      '- name: Configure k3s\n  copy:\n    content:\n      write-kubeconfig-mode: "0600"\n    dest: /etc/rancher/k3s/config.json\n    mode: "0600"',
      '- name: Copy the k3s binary\n  copy: { src: k3s, dest: /usr/local/bin/k3s, mode: "0755" }',
    ],
  },
  args: args as z.ZodType<Args>,
  sourceOnHost: ({ remote_src }) => ifRemote(remote_src),
  canPrefetch: true,
  ansibleDefaults: ansibleChecksum,
  async prepare(given, controller) {
    const args = await prepareCopy(given, withDecryption(controller, given))
    return args.wanted ? { ...args, sums: await reportedSums(algorithmOf(args), args.wanted) } : args
  },
  probe,
  diff(args, state): Change<Changes> | undefined {
    const found = state.kind === 'file' ? state.sums?.checksum : undefined
    if (args.checksum !== undefined && state.kind !== 'file')
      throw new ModuleFailure(`checksum is for one file, but ${args.src} is a directory`)
    if (args.checksum !== undefined && found !== undefined && found !== args.checksum.toLowerCase())
      throw new ModuleFailure(`the SHA-1 of the source is ${found}, not ${args.checksum}`, {
        checksum: found,
        expected_checksum: args.checksum,
      })
    if (state.kind === 'file') return withMask(planCopy(args, state.probed), args.diff_mask)
    if (state.kind === 'closed')
      return args.force ? { summary: [`copy what differs into ${state.path}`], data: state } : undefined
    const change = withMask(planDirectory(args, state), args.diff_mask)
    return change && { ...change, data: { kind: 'tree', work: change.data } }
  },
  filesRead: (state) => (state.kind === 'file' ? pathsRead(state.probed) : undefined),
  filesWritten: ({ data }) =>
    data.kind === 'tree' || data.kind === 'closed' ? undefined : filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, args, { data }) {
    if (data.kind === 'tree') return applyTree(host, data.work)
    if (data.kind === 'closed')
      return applyClosedTree(host, args, data, async () =>
        planDirectory({ ...args, mode: undefined }, await probe(host, args)),
      )
    return withoutWriteChecksum(
      { checksum_algorithm: algorithmOf(args) },
      await applyWithParents(host, args, data),
    )
  },
  result(args, state) {
    const src = args.src === undefined ? {} : { src: args.src }
    if (state.kind === 'closed') return { ...src, ...fileFields(state.path, state.file) }
    if (state.kind === 'tree')
      return { ...src, dest: state.tree.root, path: state.tree.root, state: 'directory' }
    return { ...src, ...fileFields(state.probed.path, state.probed.file), ...state.sums }
  },
})

async function probe(host: ProbeHost, args: Args): Promise<State> {
  if (args.tree)
    return {
      kind: 'tree',
      wanted: args.tree,
      tree: await probeTree(host, args.dest, args.tree, needsPolicyContext(args), args.follow),
    }
  const base = args.src === undefined ? '' : basename(args.src)
  const from = args.remote_src ? args.src : undefined
  const contentLimit =
    args.wanted && args.wanted.size <= maxDiffBytes && !args.wanted.secret ? maxDiffBytes : 0
  const wantedSha = args.wanted?.sha256
  const policy = needsPolicyContext(args)
  const large = (args.wanted?.size ?? 0) >= largeBytes
  const request = {
    path: args.dest,
    base,
    from,
    contentLimit,
    wantedSha,
    follow: args.follow,
    policy,
    large,
  }
  if (from === undefined) return { kind: 'file', probed: await probeFile(host, request), sums: args.sums }
  const [source, checksum] = await Promise.all([
    // A trailing slash selects the content of the directory.
    probeRemote(
      host,
      { ...request, base: from.endsWith('/') ? '' : base },
      args.local_follow ?? false,
      isAnsibleTask(args),
    ),
    algorithmOf(args) === 'sha1' ? probeChecksum(host, { path: from, follow: true }, 'sha1') : '',
  ])
  if (source.kind === 'tree' && isAnsibleTask(args)) return { ...source, top: await probeTop(host, args) }
  return source.kind === 'file' && checksum !== '' ? { ...source, sums: { checksum } } : source
}

function planDirectory(args: Args, state: State): Change<TreeChanges> | undefined {
  if (state.kind !== 'tree')
    throw new ModuleFailure(`${args.src} or ${args.dest} has changed during the copy`)
  const { wanted, tree, top } = state
  return top ? planAnsibleTree(args, wanted, tree, top) : planTree(args, wanted, tree)
}

const algorithmOf = (args: Args): string => (args.checksum === undefined ? args.checksum_algorithm : 'sha1')

async function prepareCopy(given: Args, controller: Controller): Promise<Args> {
  const args = given.content !== undefined && given.mode === 'preserve' ? { ...given, mode: '0600' } : given
  if (args.content !== undefined) {
    const { content } = args
    if (content instanceof Secret || typeof content === 'string')
      return { ...args, wanted: contentOf(content) }
    return {
      ...args,
      wanted: contentOf(typeof content === 'number' ? `${content}` : jsonText(content, isAnsibleTask(args))),
    }
  }
  if (args.remote_src) return args
  const found = controller.find('files', args.src!)
  const local = await statLocal(found)
  if (local.isDirectory())
    return {
      ...args,
      tree: await readTree(controller, found, args.src!.endsWith('/'), args.local_follow ?? true),
    }
  const preserved = (local.mode & 0o7777).toString(8).padStart(4, '0')
  const mode = args.mode === 'preserve' ? { mode: preserved } : {}
  return { ...args, ...mode, wanted: await contentOfFile(controller, found) }
}

function planCopy(args: Args, probed: FileProbeResult): Change<FileChanges> | undefined {
  const { source } = probed
  if (args.remote_src && source?.kind !== 'file') return missingSource(args, probed)
  const content = args.wanted ?? {
    from: reveal(args.src!),
    sha256: source!.sha256!,
    size: source!.size,
    copiesAcl: isAnsibleTask(args) && probed.file.kind !== 'file',
  }
  const mode = args.mode === 'preserve' ? source!.mode : args.mode
  return planFile(
    {
      attributes: { ...attributesOf(args), mode },
      content,
      backup: args.backup,
      force: args.force,
      follow: args.follow,
      // A destination with a trailing slash is a directory, which is created if needed.
      parents: args.dest.endsWith('/'),
      validate: validatorOf(args.validate),
    },
    probed,
  )
}

function missingSource(args: Args, { source, path, file }: FileProbeResult): Change<FileChanges> {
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
