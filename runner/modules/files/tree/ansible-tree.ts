import { basename, dirname } from 'node:path'
import type { Change, ProbeHost } from '../../kit/module.js'
import { attributesAfter, attributesOf, folderMode, onlyMode } from '../lib/attributes.js'
import { modeAfter } from '../lib/mode.js'
import type { PathChanges } from '../lib/path-apply.js'
import { planPath } from '../path/plan.js'
import { type PathSpec, type PathState, pathDefaults, probeFilePath } from '../path/probe.js'
import { planTree, type TreeArgs, type TreeChanges, type TreeState, type WantedTree } from './tree.js'

type Args = TreeArgs & { readonly src?: string | undefined; readonly dest: string }

const topOf = ({ src = '' }: Args): string => (src.endsWith('/') ? '.' : basename(src))

const specOf = (args: Args): PathSpec => ({
  ...pathDefaults,
  ...attributesOf(args),
  path: topOf(args) === '.' ? args.dest : `${args.dest.replace(/\/$/, '')}/${topOf(args)}`,
  state: 'directory',
  follow: true,
})

/** Probes the copy of a directory of the host, with all that is in it. */
export const probeTop = (host: ProbeHost, args: Args): Promise<PathState> =>
  probeFilePath(host, { ...specOf(args), recurse: true })

/**
 * Plans the copy of a directory of the host as Ansible makes it. Files keep the modes of the source, and `mode` is that of the
 * top directory. `owner` and `group` apply to all that is in the copy, also to files that the source lacks. A file is written
 * through a symbolic or hard link.
 */
export function planAnsibleTree(
  args: Args,
  wanted: WantedTree,
  state: TreeState,
  top: PathState,
): Change<TreeChanges> | undefined {
  if (top.file.kind !== 'absent' && !args.force) return undefined
  const spec = specOf(args)
  const pathOf = (name: string): string => (name === '.' ? state.root : `${state.root}/${name}`)
  const source = wanted.folders.find(({ path }) => path === topOf(args))?.mode
  const mode = args.mode === 'preserve' ? source : args.mode
  // Ansible creates a `dest` with a final slash first. It copies each other new directory as a whole, with its ACLs.
  const isMadeFirst = (path: string): boolean => path === '.' && args.dest.endsWith('/')
  const whole = wanted.folders.filter(
    ({ path, from }, at) => from && state.folders[at]!.kind === 'absent' && !isMadeFirst(path),
  )
  const created = wanted.folders.map(({ path, mode: copied }) => {
    if (isMadeFirst(path) && args.directory_mode)
      return { path, mode: modeAfter(args.directory_mode, undefined, true, top.file.umask) }
    const isAbsolute = path === topOf(args) && /^\d/.test(mode ?? '')
    const final = isAbsolute ? mode : isMadeFirst(path) ? undefined : copied
    // The user must be able to fill it.
    return { path, mode: final && modeAfter('u+rwx', final, true), isProvisional: true }
  })
  const wholePaths = new Set(whole.map(({ path }) => path))
  const files = wanted.files.map((file, at) => {
    const { kind, nlink } = state.files[at]!
    const how = { copiesAcl: wholePaths.has(dirname(file.path)), isInPlace: kind === 'file' && nlink > 1 }
    return { ...file, content: { ...file.content, ...how } }
  })
  const copy = planTree(
    { ...args, mode: undefined, directory_mode: undefined, follow: true },
    { ...wanted, files, folders: created },
    state,
  )
  const set = onlyMode(attributesAfter({ ...spec, mode }, top.file, true).set.mode)
  const topMode: PathChanges[] =
    top.file.kind === 'absent' && mode ? [{ kind: 'attributes', path: top.path, set, follow: true }] : []
  const specs =
    top.file.kind === 'absent'
      ? []
      : [
          { ...spec, mode: undefined, recurse: true },
          { ...spec, mode },
        ]
  const steps = specs.flatMap((step) => planPath(step, top) ?? [])
  if (!copy && steps.length === 0) return undefined
  const data = copy?.data ?? { ...onlyMode(''), root: state.root, folders: [], files: [], links: [] }
  return {
    ...copy,
    summary: [...(copy?.summary ?? []), ...steps.flatMap(({ summary }) => summary)],
    data: {
      ...data,
      copies: whole
        .map(({ from, path, mode }) => [from!, pathOf(path), folderMode(mode!)] as const)
        .reverse(),
      last: [...topMode, ...steps.map((step) => step.data)],
    },
  }
}
