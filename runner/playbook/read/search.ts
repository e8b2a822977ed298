import { dirname, resolve } from 'node:path'
import { didYouMean, type Report } from '../../errors.js'
import type { Files } from '../../syntax/files.js'
import { dialectOf } from '../dialect.js'
import type { Task } from '../plays.js'

/** Returns Ansible's search path: the role, task file and playbook directories, each preceded by its `kind` subdirectory. */
export function searchFolders(
  kind: 'files' | 'templates' | 'vars',
  task: Pick<Task, 'role' | 'span'>,
  playbookDir: string,
): string[] {
  const roots = [task.role?.path, dirname(task.span.file.path), playbookDir].filter(
    (dir) => dir !== undefined,
  )
  return [...new Set(roots.flatMap((dir) => [resolve(dir, kind), dir]))]
}

/** For each module, the argument that names a controller file, and the role subdirectory for such files. */
const sources: Readonly<Record<string, { argument: string; kind: 'files' | 'templates'; isProgram?: true }>> =
  {
    copy: { argument: 'src', kind: 'files' },
    unarchive: { argument: 'src', kind: 'files' },
    assemble: { argument: 'src', kind: 'files' },
    template: { argument: 'src', kind: 'templates' },
    script: { argument: 'cmd', kind: 'files', isProgram: true },
    inspect: { argument: 'src', kind: 'files' },
  }

/** Returns the relative controller path that a task reads. Absolute paths are skipped, as the file may not exist yet. */
export function sourceOf(task: Task, playbookDir: string) {
  const { module, argumentNames, parts } = task.action
  const source = sources[module.name]
  const src = source && parts[argumentNames.indexOf(source.argument)]
  const text = src?.constant?.value
  if (!source || typeof text !== 'string') return undefined
  const remote = parts[argumentNames.indexOf('remote_src')]
  const isOnHost = remote ? remote.constant?.value !== false : module.name === 'assemble'
  const path = source.isProgram ? firstWord(text) : text
  if (isOnHost || path === undefined || /^[/~]/.test(path)) return undefined
  return { path, folders: searchFolders(source.kind, task, playbookDir), span: src!.span }
}

/** Reports an error if a task's source file is missing on the controller. */
export function checkSource(task: Task, playbookDir: string, files: Files, report: Report): void {
  const source = sourceOf(task, playbookDir)
  if (!source) return
  const { path, folders, span } = source
  const paths = folders.map((dir) => resolve(dir, path))
  if (paths.some((each) => files.isFile(each) || files.isDirectory(each))) return
  const guess = didYouMean(
    path,
    folders.flatMap((dir) => (files.list(dir) ?? []).map((entry) => entry.name)),
  )
  report({
    code: 'missing-file',
    message: `no file '${path}' in ${folders.join(', ')}`,
    span,
    hint: guess && `did you mean '${guess}'?`,
    // Only a warning, because Ansible roles may download files into their own directories.
    ...(dialectOf(task.span).warnsOfUnknownNames && { severity: 'warning' as const }),
  })
}

/** Returns the file name in `script: file.sh some words`, or undefined if it needs shell parsing. */
function firstWord(text: string): string | undefined {
  return /^\s*([^\s'"\\]+)(?:\s|$)/.exec(text)?.[1]
}
