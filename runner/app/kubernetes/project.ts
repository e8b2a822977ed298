import { readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { usage } from '../../errors.js'
import { isProgram } from '../../inventory/program.js'
import { findProjectCode } from '../../library/find.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { allTasks } from '../../plan/check/index.js'
import type { Plan, Task } from '../../plan/plays.js'
import { sourceOf } from '../../plan/read/search.js'
import { diskFiles } from '../../syntax/files.js'
import type { AppOptions } from '../options/options.js'
import { type ProjectFile, tooLarge } from './bundle.js'

/** What the files of a run are found from. */
export interface ProjectSources {
  readonly plan: Plan
  readonly options: AppOptions
  readonly cwd: string
  /** The texts that were read for the plan, by path. */
  readonly read: ReadonlyMap<string, string>
  /** Files for SSH that have no secrets. */
  readonly login: readonly string[]
}

const disk = diskFiles()

/** Tasks look into these directories next to a playbook. */
const besidePlaybook = ['files', 'templates', 'vars', 'tasks', 'library']

/** Parts of a role that no run reads. */
const unusedInRole = /^(?:\..*|molecule|tests?|node_modules)$/

/** No project of this size fits into a Secret, so it is not read. */
const mostRawBytes = 256 * 1024 * 1024

export const isBelow = (path: string, dir: string): boolean => path === dir || path.startsWith(`${dir}/`)

/** The files and directories that the user has named for the pods. */
export const namedPaths = ({ send = [], privateKey }: AppOptions, cwd: string): string[] =>
  [...send, ...(privateKey === undefined ? [] : [privateKey])].map((path) =>
    resolve(cwd, path.replace(/^~(?=\/)/, process.env.HOME ?? '~')),
  )

/**
 * The files that the pods need. The current directory is not sent as a whole: it may hold keys and passwords.
 * @throws InputError for what cannot be sent
 */
export function collectProject(sources: ProjectSources): ProjectFile[] {
  const { options, cwd, read, login } = sources
  for (const source of options.inventories.filter((path) => isProgram(resolve(cwd, path), disk)))
    throw usage(
      `the inventory ${source} is a program, which could give each pod other hosts`,
      `save its answer: tsplay inventory -i ${source} --list --yaml >hosts.yaml`,
    )
  const named = namedPaths(options, cwd)
  const missing = named.find((path) => !disk.isFile(path) && !disk.isDirectory(path))
  if (missing !== undefined) throw usage(`${missing} cannot be sent to the pods: there is no such file`)
  const shipped = [shippedFolder('roles', disk), shippedFolder('playbooks', disk)]
  const isOwn = (path: string): boolean => !shipped.some((dir) => isBelow(path, dir))
  const texts = new Map([...read].map(([path, text]) => [resolve(cwd, path), text]))
  const used = [...texts.keys(), ...login.map((path) => resolve(cwd, path))]
  const found = [...named, ...neededPaths(sources)].filter(isOwn).flatMap(pathsBelow)
  const files = readAll([...new Set([...found, ...used])].filter(isOwn), texts)
  const key = files.find(
    ({ path, content }) =>
      !texts.has(path) && content?.includes('PRIVATE KEY-----') && !named.some((dir) => isBelow(path, dir)),
  )
  if (key)
    throw usage(
      `${key.path} holds a private key, and keys are sent to a cluster only if you name them`,
      `add --send ${key.path}, or move the file out of the project`,
    )
  return files
}

/** The roles of the plan, the code of the project, and the files that tasks may read. */
function neededPaths({ plan, options, cwd }: ProjectSources): string[] {
  const project = {
    playbooks: options.playbooks,
    cwd,
    rolePaths: options.ansible?.rolePaths ?? [],
    files: disk,
  }
  const code = findProjectCode(project, shippedFolder('roles', disk))
  const roles = new Set([
    ...plan.plays.flatMap(allTasks).flatMap(({ role }) => role?.path ?? []),
    ...code.flatMap(({ role, path }) => (role === undefined ? [] : dirname(dirname(path)))),
  ])
  return [
    ...[...roles].flatMap((dir) =>
      (disk.list(dir) ?? [])
        .filter(({ name }) => !unusedInRole.test(name))
        .map(({ name }) => join(dir, name)),
    ),
    ...code.map(({ path }) => dirname(path)),
    ...plan.plays.flatMap((play) => [
      ...besidePlaybook.map((name) => join(play.playbookDir, name)),
      ...allTasks(play).flatMap((task) => sourcePath(task, play.playbookDir)),
    ]),
  ].map((path) => resolve(cwd, path))
}

function sourcePath(task: Task, playbookDir: string): string[] {
  const { path, folders = [] } = sourceOf(task, playbookDir) ?? {}
  const found = folders
    .map((dir) => resolve(dir, path!))
    .find((each) => disk.isFile(each) || disk.isDirectory(each))
  return found === undefined ? [] : [found]
}

/** A file, or a directory with all that it holds. Links are followed. */
function pathsBelow(path: string): string[] {
  if (!disk.isDirectory(path)) return disk.isFile(path) ? [path] : []
  const entries = (disk.list(path) ?? []).filter(({ name }) => name !== '.git')
  return [path, ...entries.flatMap(({ name }) => pathsBelow(join(path, name)))]
}

/** @param texts a text that is no file on the disk, such as the play of `tsplay adhoc`, becomes one */
function readAll(paths: readonly string[], texts: ReadonlyMap<string, string>): ProjectFile[] {
  const stats = paths.map((path) => ({ path, info: statSync(path, { throwIfNoEntry: false }) }))
  const sizes = stats.map(({ path, info }) => ({ path, size: info?.isFile() ? info.size : 0 }))
  const total = sizes.reduce((sum, { size }) => sum + size, 0)
  if (total > mostRawBytes) throw tooLarge(`${Math.ceil(total / 1024)} KiB`, sizes)
  return stats.map(({ path, info }) => {
    const mode = (info?.mode ?? 0o644) & 0o777
    if (info?.isDirectory()) return { path, mode }
    return { path, mode, content: info?.isFile() ? readFile(path) : Buffer.from(texts.get(path) ?? '') }
  })
}

function readFile(path: string): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw usage(
      `${path} cannot be sent to the pods: it cannot be read (${(error as NodeJS.ErrnoException).code})`,
    )
  }
}
