import { isAbsolute, join, resolve } from 'node:path'
import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import {
  type ApplyHost,
  type Change,
  type Controller,
  defineModule,
  type ProbeHost,
  type ResultFields,
} from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { problemsOf } from '../kit/problems.js'
import { bool, localPath, path, textList } from '../kit/schema.js'
import { always, withoutEffect } from '../kit/without-effect.js'
import { probeFile } from './lib/probe.js'
import { removeUpload, uploadInto } from './lib/upload.js'
import { excludesOf } from './sync/exclude.js'
import { queryOwners } from './sync/owners.js'
import { planSync, querySyncState, type SyncChanges, type SyncState } from './sync/plan.js'
import { applyPull, type PullState, planPull, queryPullState } from './sync/pull.js'
import { applySync, makeRoot } from './sync/scripts.js'
import { readSource, type SyncSource } from './sync/source.js'
import { tarOf } from './sync/tar.js'

const keepsOwner = always(
  false,
  'omit it; in JavaScript, files belong to the user that the task runs as',
).describe(
  'Only `false`. Without it, a task in Jinja that runs as root gives pushed files the owner or group of their source.',
)

const args = z
  .strictObject({
    src: localPath.describe(
      'Directory or file to copy. If it ends in a slash, its contents are copied; otherwise the directory itself.',
    ),
    dest: localPath.describe(
      'Directory to copy to. It is created if it does not exist. For a file, also its new name.',
    ),
    mode: z
      .enum(['push', 'pull'])
      .default('push')
      .describe('`push`: from the controller to the host. `pull`: from the host to the controller.'),
    delete: bool.default(false).describe('Remove files at the destination that are not in `src`.'),
    checksum: bool
      .default(true)
      .describe(
        'Compare files by SHA-256. If false, compare size and modification time, which is faster and the default in Jinja.',
      ),
    perms: bool.default(true).describe('Copy file modes.'),
    copy_links: bool.default(false).describe('Copy the targets of symbolic links instead of the links.'),
    owner: keepsOwner,
    group: keepsOwner,
    ...Object.fromEntries(
      (['archive', 'recursive', 'dirs', 'links', 'times'] as const).map((one) => [
        one,
        always(true, 'directories are always copied whole, with links and times'),
      ]),
    ),
    // These options do not apply, because the module uses the task's connection instead of rsync.
    ...withoutEffect(
      'compress',
      'partial',
      'delay_updates',
      'rsync_path',
      'rsync_timeout',
      'private_key',
      'dest_port',
      'set_remote_user',
      'use_ssh_args',
      'verify_host',
      'ssh_connection_multiplexing',
    ),
    rsync_opts: textList
      .refine((list) => excludesOf(list) !== undefined, 'may only be --exclude=PATTERN')
      .default([])
      .describe(
        'Only `--exclude=PATTERN` with rsync patterns: matching files are neither copied nor removed.',
      ),
  })
  .superRefine(({ mode, src, dest }, context) => {
    const [key, value] = mode === 'push' ? (['dest', dest] as const) : (['src', src] as const)
    const error = path.safeParse(value).error
    for (const { message } of error ? problemsOf(error) : [])
      context.addIssue({ code: 'custom', message, path: [key] })
  })

type Args = z.output<typeof args> & {
  /** The source tree. Added by `prepare` in push mode. */
  readonly source?: SyncSource
  /** The resolved `dest` on the controller. Added by `prepare` in pull mode. */
  readonly target?: string
}

const optionsOf = (args: Args) => ({
  ...args,
  exclude: excludesOf(args.rsync_opts)!,
  // `delete` does not apply if the source is a single file.
  delete: args.delete && !args.source?.isFile,
})

/** Resolves a single file's destination: inside `dest` if that is a directory or ends in a slash, otherwise `dest` itself. */
async function resolveFileDest(host: ProbeHost, args: Args): Promise<Args> {
  const { source, dest } = args
  if (/(^|\/)$|^~$/.test(dest)) return args
  if ((await probeFile(host, { path: dest, follow: true, hash: false })).file.kind === 'directory')
    return args
  const [, parentDir = '', name = ''] = /^(.*?)\/*([^/]+)$/s.exec(dest) ?? []
  const entries = source!.entries.map((entry) => ({ ...entry, path: name }))
  return { ...args, dest: parentDir || (dest.startsWith('/') ? '/' : '.'), source: { ...source!, entries } }
}

/** Synchronizes a directory between the controller and the host. */
export const synchronize = defineModule({
  name: 'synchronize',
  doc: {
    summary: 'Synchronize a directory between the controller and the host',
    description:
      'Only files that differ are sent, in one stream. Files are replaced after all of them have arrived. They belong ' +
      'to the user that the task runs as, except in Jinja. The host needs tar, not rsync. Use `copy` if files need an owner, a backup ' +
      'or validation.',
    examples: [
      '- name: Synchronize the manifests\n  synchronize:\n    src: manifests/\n    dest: /opt/manifests\n' +
        '    delete: true\n    rsync_opts: ["--exclude=*.swp"]',
      '- name: Fetch the reports\n  synchronize: { mode: pull, src: /var/lib/reports/, dest: reports/ }',
    ],
  },
  args: args as z.ZodType<Args>,
  ansibleDefaults: { checksum: false },
  async prepare(args: Args, controller) {
    if (args.mode === 'pull') return { ...args, target: localFolder(args.dest, controller) }
    return { ...args, source: await readSource(controller, args.src, optionsOf(args)) }
  },
  async probe(host, args: Args): Promise<State> {
    if (args.mode === 'pull') return { pull: await queryPullState(host, pullOptions(args)) }
    const resolvedArgs = args.source!.isFile ? await resolveFileDest(host, args) : args
    const [push, ownerOf] = await Promise.all([
      querySyncState(host, resolvedArgs.source!, optionsOf(resolvedArgs)),
      isAnsibleTask(args) && host.user === 'root'
        ? queryOwners(host, args.owner === undefined, args.group === undefined)
        : undefined,
    ])
    return { source: resolvedArgs.source!, push: { ...push, ownerOf } }
  },
  diff(args, state): Change<Changes> | undefined {
    if ('pull' in state) {
      const change = planPull(pullOptions(args), state.pull)
      return change && { ...change, data: { pull: change.data } }
    }
    const change = planSync(state.source, state.push, optionsOf(args))
    return change && { ...change, data: { push: change.data } }
  },
  apply: (host, args, { data }) =>
    'pull' in data ? applyPull(host, pullOptions(args), data.pull) : send(host, args, data.push),
  result: (args, state) =>
    'pull' in state
      ? { src: args.src, dest: state.pull.root, fetched: 0, removed: [] }
      : { src: args.src, dest: state.push.root, sent: 0, removed: [] },
})

type State = { readonly source: SyncSource; readonly push: SyncState } | { readonly pull: PullState }
type Changes = { readonly push: SyncChanges } | { readonly pull: PullState }

const pullOptions = (args: Args) => ({ ...optionsOf(args), dest: args.target! })

/** Resolves a pull destination. An existing directory is looked up like a source, and a new one is relative to the cwd. */
function localFolder(dest: string, controller: Controller): string {
  const expandedDest = dest.startsWith('~/') ? join(process.env.HOME ?? '/', dest.slice(2)) : dest
  const slash = dest.endsWith('/') ? '/' : ''
  if (isAbsolute(expandedDest)) return expandedDest
  try {
    return `${controller.find('files', expandedDest).replace(/\/+$/, '')}${slash}`
  } catch {
    return `${resolve(expandedDest)}${slash}`
  }
}

/** Applies a push. Creating the destination and uploading files each add one round trip. */
async function send(host: ApplyHost, args: Args, work: SyncChanges): Promise<ResultFields> {
  const { root, files } = work
  const action = `synchronize ${args.src} to ${root}`
  if (!work.exists) await mustRun(host, makeRoot({ root, mask: work.umask }), action)
  const tar = tarOf(files)
  const temp = files.length === 0 ? '' : await uploadInto(host, root, tar.stream)
  const lines = (list: readonly string[]) => list.join('\n')
  const values = {
    root,
    temp,
    sha: temp === '' ? '' : tar.sha256(),
    clear: lines(work.clear),
    folders: lines(work.folders),
    files: lines(files.map(({ path }) => path)),
    links: lines(work.links.flatMap(({ path, target }) => [path, target])),
    owners: lines(work.owners),
    modes: lines(work.modes),
    remove: lines(work.remove),
  }
  try {
    await mustRun(host, applySync(values), action)
  } catch (error) {
    if (temp !== '') await removeUpload(host, temp)
    throw error
  }
  return { sent: files.length, removed: work.remove }
}
