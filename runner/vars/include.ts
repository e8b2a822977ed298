import { extname, isAbsolute, join, resolve } from 'node:path'
import { didYouMean, type Report } from '../errors.js'
import { expressionOf } from '../expression/javascript/regex.js'
import type { Files } from '../syntax/files.js'
import type { Variable } from './layers.js'
import { loadVariables } from './load.js'

/** The arguments of `include_vars` that select a variable file or a directory of them. */
export interface VarsRequest {
  readonly file?: string | undefined
  readonly dir?: string | undefined
  /** The maximum directory depth. 0 means unlimited. */
  readonly depth: number
  /** A regular expression that file names must match. */
  readonly files_matching?: string | undefined
  /** Regular expressions for files to skip, matched against the end of the name. */
  readonly ignore_files: readonly string[]
  /** The allowed file extensions, without the dot. */
  readonly extensions: readonly string[]
  /** Whether files with other extensions are skipped instead of being an error. */
  readonly ignore_unknown_extensions: boolean
}

export interface IncludedVars {
  readonly paths: readonly string[]
  readonly vars: ReadonlyMap<string, Variable>
}

/** Loads the requested files, searching `folders` in order. If files define the same variable, the later one wins. */
export function readIncludedVars(
  request: VarsRequest,
  folders: readonly string[],
  files: Files,
  report: Report,
): IncludedVars {
  const paths =
    request.dir === undefined
      ? findSingleFile(request.file ?? '', folders, files, report)
      : filesOf(request.dir, request, folders, files, report)
  const vars = new Map<string, Variable>()
  for (const path of paths)
    for (const [name, variable] of loadVariables(path, 'include-vars', files, report) ?? [])
      vars.set(name, variable)
  return { paths, vars }
}

function findSingleFile(name: string, folders: readonly string[], files: Files, report: Report): string[] {
  const found = candidates(name, folders).find((path) => files.isFile(path))
  if (found) return [found]
  const siblingNames = folders.flatMap((dir) => (files.list(dir) ?? []).map((entry) => entry.name))
  const guess = didYouMean(name, siblingNames)
  report({
    code: 'missing-file',
    message: isAbsolute(name)
      ? `the file of variables does not exist: ${name}`
      : `no file of variables '${name}' in ${folders.join(', ')}`,
    hint: guess && `did you mean '${guess}'?`,
  })
  return []
}

function candidates(name: string, folders: readonly string[]): string[] {
  return isAbsolute(name) ? [name] : folders.map((dir) => resolve(dir, name))
}

/** Lists the matching files in a directory and its subdirectories, sorted by name, down to the requested depth. */
function filesOf(
  dir: string,
  request: VarsRequest,
  folders: readonly string[],
  files: Files,
  report: Report,
): string[] {
  const root = candidates(dir, folders).find((path) => files.isDirectory(path))
  if (!root) {
    report({ code: 'missing-file', message: `no directory of variables '${dir}' in ${folders.join(', ')}` })
    return []
  }
  const matching = request.files_matching === undefined ? undefined : expressionOf(request.files_matching)
  const ignored = request.ignore_files.map((pattern) => expressionOf(`${pattern}$`))
  const listFiles = (folder: string, level: number): string[] => {
    const entries = (files.list(folder) ?? []).toSorted((a, b) => (a.name < b.name ? -1 : 1))
    const fileNames = entries.filter(({ isDirectory }) => !isDirectory).map(({ name }) => name)
    const subdirectories = entries
      .filter(({ isDirectory }) => isDirectory)
      .map(({ name }) => join(folder, name))
    const wanted = fileNames
      .filter((name) => matching?.test(name) ?? true)
      .filter((name) => !ignored.some((pattern) => pattern.test(name)))
      .filter((name) => hasExtension(join(folder, name), request, report))
    const nestedFiles =
      level === request.depth ? [] : subdirectories.flatMap((path) => listFiles(path, level + 1))
    return [...wanted.map((name) => join(folder, name)), ...nestedFiles]
  }
  return listFiles(root, 1)
}

function hasExtension(path: string, request: VarsRequest, report: Report): boolean {
  if (
    request.extensions.some((extension) =>
      extension === '' ? extname(path) === '' : path.endsWith(`.${extension}`),
    )
  )
    return true
  if (!request.ignore_unknown_extensions)
    report({
      code: 'structure',
      message: `${path} has none of the extensions ${request.extensions.join(', ')}`,
      hint: 'to skip such files, set ignore_unknown_extensions: true',
    })
  return false
}
