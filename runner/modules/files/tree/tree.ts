import { basename, join } from 'node:path'
import { creation } from '../../../changes.js'
import { lstat, markInput, readdir, readlink, realpath, stat } from '../../../disk.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import {
  type ApplyHost,
  type Change,
  type Controller,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
} from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript, yesNo } from '../../kit/script.js'
import { applyFile } from '../lib/apply.js'
import { attributesOf, folderMode, umaskOf, type WantedAttributes } from '../lib/attributes.js'
import { type Content, contentOfFile } from '../lib/content.js'
import { expandHome, findPath, printState } from '../lib/fragments.js'
import { modeAfter, newMode } from '../lib/mode.js'
import { applyPath, type PathChanges } from '../lib/path-apply.js'
import { makeParents } from '../lib/path-scripts.js'
import { type FileChanges, planFile, type WantedFile } from '../lib/plan.js'
import { keepContext, plannedContext, setContext } from '../lib/selinux-context.js'
import { type FileState, Reader, readState } from '../lib/state.js'
import { validatorOf } from '../lib/validate.js'
import { planPath } from '../path/plan.js'
import { pathDefaults } from '../path/probe.js'
import { type FolderCopy, finishFolders } from './finish-folders.js'

/** A source directory on the controller or the host. Paths are relative to the destination, and '.' is the destination itself. */
export interface WantedTree {
  readonly folders: readonly {
    readonly path: string
    /** The mode to create the directory with. Undefined selects the default. */
    readonly mode?: string | undefined
    /** The source, if it is on the host. */
    readonly from?: string
    /** Whether the directory gets another mode once it is filled. */
    readonly isProvisional?: boolean
  }[]
  readonly files: readonly {
    readonly path: string
    readonly content: WantedFile['content']
    /** The source file's mode, used for `mode: preserve`. */
    readonly mode: string
    /** Whether a written file gets the source's mode if the task sets none. */
    readonly keepMode?: boolean
  }[]
  /** The symlinks that are copied as links. */
  readonly links: readonly { readonly path: string; readonly target: string }[]
}

/** The state of the destination paths, in the same order as the tree's directories, files and links. */
export interface TreeState {
  readonly root: string
  readonly folders: readonly FileState[]
  readonly files: readonly FileState[]
  readonly links: readonly FileState[]
}

/** The directories (outermost first), files and links to create or update. */
export interface TreeChanges {
  readonly root: string
  readonly folders: readonly {
    readonly path: string
    readonly mode: string
    readonly isProvisional: boolean
  }[]
  readonly umask: string
  readonly owner: string
  readonly group: string
  /** The SELinux context parts returned by `plannedContext`. */
  readonly label: string
  readonly files: readonly FileChanges[]
  /** The new directories that get the modes and ACLs of their sources, innermost first. */
  readonly copies?: readonly FolderCopy[]
  /** Links, and the attributes of existing directories. */
  readonly links: readonly PathChanges[]
  /** The attributes that are set after the ACLs. */
  readonly last?: readonly PathChanges[]
}

/** Reads a directory on the controller. As in rsync, the directory itself is copied unless `src` ends in a slash. */
export async function readTree(
  controller: Controller,
  root: string,
  contentsOnly: boolean,
  followsLinks: boolean,
): Promise<WantedTree> {
  const prefix = contentsOnly ? '' : basename(root)
  const folders = [{ path: '.' }, ...(prefix === '' ? [] : [{ path: prefix }])]
  const files: { path: string; content: Content; mode: string }[] = []
  const links: { path: string; target: string }[] = []
  const walk = async (directory: string, relative: string, parents: readonly string[]): Promise<void> => {
    const visited = [...parents, await realpath(directory)]
    markInput(directory)
    for (const name of (await readdir(directory)).sort()) {
      const [local, path] = [join(directory, name), join(relative, name)]
      if (name.includes('\n'))
        throw new ModuleFailure(`a file name with a line break cannot be copied: ${path}`)
      const found = await (followsLinks ? stat : lstat)(local).catch(() => undefined)
      // A dangling or circular link cannot be followed, so it stays a link.
      if (!found || found.isSymbolicLink() || (found.isDirectory() && (await isCircular(local, visited))))
        links.push({ path, target: await readlink(local) })
      else if (found.isDirectory()) {
        folders.push({ path })
        await walk(local, path, visited)
      } else if (found.isFile()) {
        const mode = (found.mode & 0o7777).toString(8).padStart(4, '0')
        markInput(local)
        files.push({ path, content: await contentOfFile(controller, local), mode })
      } else throw new ModuleFailure(`${local} is not a file, directory or link, and cannot be copied`)
    }
  }
  await walk(root, prefix, [])
  return { folders, files, links }
}

async function isCircular(directory: string, visited: readonly string[]): Promise<boolean> {
  const real = join(await realpath(directory), '/')
  return visited.some((parent) => `${parent}/`.startsWith(real))
}

const probeScript = shellScript(
  'probe-tree',
  'probe',
  ['root', 'entries', 'policy'],
  `${expandHome}${findPath}${printState}
fs_policy=$policy
fs_expand "$root"
root=\${fs_path%/}
printf '%s\\n' "\${HOME-}"
printf '%s\\n' "$entries" | while IFS= read -r entry; do
  [ -z "$entry" ] || fs_state "$root/\${entry#* }" "\${entry%% *}" yes || exit 1
done`,
)

/**
 * Probes the destination of the whole tree in one round trip.
 * @param policy whether to look up the SELinux policy's context for each path
 */
export async function probeTree(
  host: ProbeHost,
  root: string,
  tree: WantedTree,
  policy: boolean,
  follow: boolean,
): Promise<TreeState> {
  const entries = [...tree.folders, ...tree.files, ...tree.links]
    .map((entry) => `${follow && 'content' in entry ? 'yes' : 'no'} ${entry.path}`)
    .join('\n')
  const { stdout } = await host.query(probeScript({ root, entries, policy: policy ? 'yes' : 'no' }))
  const reader = new Reader(stdout)
  const home = reader.requireLine('home')
  const expandedRoot = (root.startsWith('~') ? home + root.slice(1) : root).replace(/\/$/, '')
  const states = (count: number) => Array.from({ length: count }, () => readState(reader))
  return {
    root: expandedRoot,
    folders: states(tree.folders.length),
    files: states(tree.files.length),
    links: states(tree.links.length),
  }
}

export interface TreeArgs extends WantedAttributes {
  readonly directory_mode?: string | undefined
  readonly backup: boolean
  readonly force: boolean
  readonly follow: boolean
  readonly validate?: string | undefined
}

/** Plans copying the tree. In JavaScript, existing directories keep their owner and mode. */
export function planTree(
  args: TreeArgs,
  tree: WantedTree,
  state: TreeState,
): Change<TreeChanges> | undefined {
  const { owner = '', group = '' } = args
  const missing = tree.folders.filter(({ path }, at) => isMissing(path, state.folders[at]!))
  const files = planFiles(args, tree, state)
  const links = [...planLinks(args, tree, state), ...planFolders(args, tree, state)]
  if (missing.length === 0 && files.length === 0 && links.length === 0) return undefined
  const umask = umaskOf(args, state.folders[0] ?? {})
  const folders = missing.map(({ path, mode, isProvisional = false }) => ({
    isProvisional,
    path: path === '.' ? state.root : `${state.root}/${path}`,
    // `-` leaves the mode to the umask and the parent directory.
    mode:
      isAnsibleTask(args) && (args.directory_mode ?? mode) === undefined
        ? '-'
        : folderMode(modeAfter(args.directory_mode ?? mode ?? newMode(true, umask), mode, true, umask)),
  }))
  const changes = [...files, ...links]
  return {
    summary: [
      ...folders.map(({ path }) => creation(`${path}/`)),
      ...changes.flatMap(({ summary }) => summary),
    ],
    differences: changes.flatMap(({ differences = [] }) => differences),
    provides: [
      ...folders.map(({ path }) => `file:${path}`),
      ...changes.flatMap(({ provides = [] }) => provides),
    ],
    data: {
      root: state.root,
      umask,
      folders,
      owner,
      group,
      label: plannedContext(args, { kind: 'absent' }).label,
      files: files.map(({ data }) => data),
      links: links.map(({ data }) => data),
    },
  }
}

function planFiles(args: TreeArgs, tree: WantedTree, state: TreeState): Change<FileChanges>[] {
  const { backup, force, follow } = args
  const validate = validatorOf(args.validate)
  return tree.files.flatMap(({ path, content, mode: fileMode, keepMode }, at) => {
    const file = state.files[at]!
    const needsWrite = file.kind !== 'file' || file.sha256 !== content.sha256
    const preservesMode = args.mode === 'preserve' || (keepMode && needsWrite && args.mode === undefined)
    const attributes = { ...attributesOf(args), mode: preservesMode ? fileMode : args.mode }
    return (
      planFile(
        { attributes, content, backup, force, follow, validate },
        { path: `${state.root}/${path}`, file },
      ) ?? []
    )
  })
}

function planLinks(args: TreeArgs, tree: WantedTree, state: TreeState): Change<PathChanges>[] {
  const { owner, group } = args
  return tree.links.flatMap(({ path, target }, at) => {
    const file = state.links[at]!
    if (file.kind !== 'absent' && !args.force) return []
    const spec = { ...pathDefaults, owner, group, state: 'link', src: target, force: true } as const
    const linkPath = `${state.root}/${path}`
    return (
      planPath(
        { ...spec, path: linkPath },
        { path: linkPath, file, followed: file, below: [], hasEntries: false },
      ) ?? []
    )
  })
}

/** Ansible also gives the owner and `directory_mode` to the directories that exist below the destination. */
function planFolders(args: TreeArgs, tree: WantedTree, state: TreeState): Change<PathChanges>[] {
  return tree.folders.flatMap(({ path: name }, at) => {
    const [file, path] = [state.folders[at]!, `${state.root}/${name}`]
    if (!isAnsibleTask(args) || name === '.' || file.kind !== 'directory') return []
    const spec = { ...pathDefaults, ...attributesOf(args), mode: args.directory_mode, path }
    return planPath(spec, { path, file, followed: file, below: [], hasEntries: false }) ?? []
  })
}

function isMissing(path: string, state: FileState): boolean {
  if (state.kind === 'absent') return true
  if (state.kind === 'directory' || state.toDirectory) return false
  throw new ModuleFailure(`${path} is a ${state.kind} on the host, but a directory on the controller`)
}

const foldersScript = shellScript(
  'make-folders',
  'apply',
  ['folders', 'owner', 'group', 'label', 'umask'],
  `${keepContext}${setContext}${makeParents}printf '%s\\n' "$folders" | while read -r mode provisional folder; do
  mode=\${mode#-}
  [ -z "$folder" ] || make "$folder" "$provisional"
done`,
)

/** Applies the changes with one round trip for all missing directories, and one for each changed file or link. */
export async function applyTree(host: ApplyHost, work: TreeChanges): Promise<ResultFields> {
  const { root, owner, group, label, umask } = work
  const folders = work.folders
    .map(({ path, mode, isProvisional }) => `${mode} ${yesNo(isProvisional)} ${path}`)
    .join('\n')
  if (folders !== '')
    await mustRun(
      host,
      foldersScript({ folders, owner, group, label, umask }),
      `create the directories of ${root}`,
    )
  const warnings: unknown[] = []
  for (const file of work.files) warnings.push(...[(await applyFile(host, file)).warnings ?? []].flat())
  for (const link of work.links) await applyPath(host, link)
  warnings.push(...(await finishFolders(host, work.copies ?? [])))
  for (const step of work.last ?? []) await applyPath(host, step)
  return { dest: root, path: root, state: 'directory', ...(warnings.length > 0 && { warnings }) }
}
