import { basename } from 'node:path'
import type { Change, ProbeHost } from '../../kit/module.js'
import { attributesOf, folderMode, modeOf, onlyMode } from '../lib/attributes.js'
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
 * top directory. `owner` and `group` apply to all that is in the copy, also to files that the source lacks.
 */
export function planAnsibleTree(
  args: Args,
  wanted: WantedTree,
  state: TreeState,
  top: PathState,
): Change<TreeChanges> | undefined {
  if (top.file.kind !== 'absent' && !args.force) return undefined
  const spec = specOf(args)
  const source = wanted.folders.find(({ path }) => path === topOf(args))?.mode
  const mode = args.mode === 'preserve' ? source : args.mode
  const folders = wanted.folders.map((folder) =>
    folder.path === topOf(args) && mode
      ? { ...folder, mode: modeAfter(modeOf({ ...spec, mode })!, source, true, top.file.umask) }
      : folder.path === '.' && args.dest.endsWith('/')
        ? {
            path: '.',
            mode: args.directory_mode && modeAfter(args.directory_mode, undefined, true, top.file.umask),
          }
        : folder,
  )
  // Below a setgid directory, new directories have that bit until they are filled, so that all files get its group.
  const inherits = state.folders.some((folder) => folder.kind === 'directory' && /^[2367]/.test(folder.mode))
  const created = folders.map((folder) =>
    inherits && folder.mode ? { ...folder, mode: modeAfter('g+s', folder.mode, true) } : folder,
  )
  const copy = planTree(
    { ...args, mode: undefined, directory_mode: undefined },
    { ...wanted, folders: created },
    state,
  )
  const exactModes = folders.flatMap(({ path, mode }, at): PathChanges[] =>
    inherits && mode && state.folders[at]!.kind === 'absent'
      ? [{ kind: 'attributes', path: `${state.root}/${path}`, set: onlyMode(folderMode(mode)), follow: true }]
      : [],
  )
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
    data: { ...data, links: [...data.links, ...exactModes, ...steps.map((step) => step.data)] },
  }
}
