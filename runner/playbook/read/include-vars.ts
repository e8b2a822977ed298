import { basename, dirname, isAbsolute, resolve } from 'node:path'
import type { Compiled } from '../../expression/compiled.js'
import { type IncludeVarsArgs, includeVarsModule } from '../../modules/control/include-vars.js'
import { readIncludedVars } from '../../vars/include.js'
import { namesOnly } from '../../vars/load.js'
import type { Action, Task } from '../plays.js'
import type { Reader } from './context.js'
import { searchFolders } from './search.js'

/**
 * Returns the names of the variables that an `include_vars` task sets. A constant file is loaded now and its errors are
 * reported. If the file name is computed, the result covers every file that it could refer to.
 */
export function includedNames(
  task: Pick<Task, 'role' | 'span'>,
  action: Action,
  playbookDir: string,
  reader: Reader,
): readonly string[] | undefined {
  if (action.module !== includeVarsModule) return undefined
  const part = (name: string): Compiled | undefined => action.parts[action.argumentNames.indexOf(name)]
  const pathArg = part('file') ?? part('dir')
  const folders = searchFolders('vars', task, playbookDir)
  const name = part('name')
  if (!action.args.constant)
    return name ? [String(name.constant?.value)] : guessedNames(pathArg, folders, reader)
  const parsed = includeVarsModule.args.safeParse(action.args.constant.value)
  if (!parsed.success) return []
  const args = parsed.data as IncludeVarsArgs
  const isCreatedLater = [args.file, args.dir].some(
    (path) => path && isAbsolute(path) && !exists(path, reader),
  )
  const report: Reader['report'] = (diagnostic) => reader.report({ span: pathArg?.span, ...diagnostic })
  const vars = isCreatedLater
    ? undefined
    : readIncludedVars(args, folders, namesOnly(reader.files), report).vars
  return args.name === undefined ? [...(vars?.keys() ?? [])] : [args.name]
}

/** Whether a path exists. A missing absolute path is not an error, because an earlier task may create it. */
function exists(path: string, { files }: Reader): boolean {
  return files.isFile(path) || files.isDirectory(path)
}

/** Guesses the variables of a computed file name: those of all files in the directory given by its constant prefix. */
function guessedNames(pathArg: Compiled | undefined, folders: readonly string[], reader: Reader): string[] {
  const written = typeof pathArg?.written === 'string' ? pathArg.written : ''
  const start = written.slice(0, Math.max(0, written.indexOf('<%')))
  const dir = start.includes('/') ? dirname(`${start}x`) : '.'
  // Read copies, so that task files in the directory are not marked as variable files.
  const read: Reader['files']['read'] = (path) => {
    const file = reader.files.read(path)
    return file && { ...file }
  }
  const found = folders
    .map((folder) => ({ path: resolve(folder, dir), isOwn: basename(folder) === 'vars' }))
    .filter(({ path }) => reader.files.isDirectory(path))
  return found.flatMap(({ path, isOwn }) => [
    ...readIncludedVars(
      allFilesRequest(path, isOwn ? 0 : 1),
      folders,
      { ...namesOnly(reader.files), read },
      () => undefined,
    ).vars.keys(),
  ])
}

/** A request for all variable files in a directory. Only `vars` directories are searched recursively (depth 0). */
const allFilesRequest = (dir: string, depth: number) => ({
  dir,
  depth,
  ignore_files: [],
  extensions: ['json', 'yaml', 'yml'],
  ignore_unknown_extensions: true,
})
