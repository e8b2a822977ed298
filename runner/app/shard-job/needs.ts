import { dirname, join, resolve } from 'node:path'
import { findProjectCode, kinds } from '../../library/find.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import { allTasks } from '../../playbook/check/index.js'
import type { Plan, Task } from '../../playbook/plays.js'
import { searchFolders, sourceOf } from '../../playbook/read/search.js'
import { diskFiles } from '../../syntax/files.js'
import type { AppOptions } from '../options/options.js'

const disk = diskFiles()

/** The directories next to a playbook in which tasks look for files. */
const playbookSubdirs = ['files', 'templates', 'tasks', 'library']

/** Matches the entries of a role directory that a run never reads. */
const unusedInRole = /^(?:\..*|molecule|tests?|node_modules)$/

function argumentOf({ action: { argumentNames, parts } }: Task, name: string): string | undefined {
  const value = parts[argumentNames.indexOf(name)]?.constant?.value
  return typeof value === 'string' && !/^[/~]/.test(value) ? value : undefined
}

const varsPathOf = (task: Task): string | undefined => argumentOf(task, 'file') ?? argumentOf(task, 'dir')
const includesVars = ({ action }: Task): boolean => action.module.name === 'include_vars'

/** Returns the file or directory that a task references by a constant relative path, if any. */
function referencedPaths(task: Task, playbookDir: string): string[] {
  const pushes = task.action.module.name === 'synchronize' && argumentOf(task, 'mode') !== 'pull'
  const { path, folders } = sourceOf(task, playbookDir) ?? {
    path: includesVars(task) ? varsPathOf(task) : pushes ? argumentOf(task, 'src') : undefined,
    folders: searchFolders(pushes ? 'files' : 'vars', task, playbookDir),
  }
  const candidates = path === undefined ? [] : folders.map((dir) => resolve(dir, path))
  return candidates.filter((each) => disk.isFile(each) || disk.isDirectory(each)).slice(0, 1)
}

/** Returns the paths that tasks reference directly, and those that they may read through computed names. */
export function neededPaths(plan: Plan, options: AppOptions, cwd: string) {
  const project = {
    playbooks: options.playbooks,
    cwd,
    rolePaths: options.ansible?.rolePaths ?? [],
    files: disk,
  }
  const code = findProjectCode(project, shippedFolder('roles', disk))
  const roles = new Set(plan.plays.flatMap(allTasks).flatMap(({ role }) => role?.path ?? []))
  const hasDynamicVarsPath = (task: Task) => includesVars(task) && varsPathOf(task) === undefined
  const candidates = [
    ...[...roles].flatMap((dir) =>
      (disk.list(dir) ?? [])
        .filter(({ name }) => !unusedInRole.test(name))
        .map(({ name }) => join(dir, name)),
    ),
    // Any play can call a role's code, even if no play uses that role.
    ...code.flatMap(({ role, path }) =>
      role === undefined ? dirname(path) : [...kinds, 'lib'].map((name) => join(path, '../..', name)),
    ),
    ...plan.plays.flatMap((play) =>
      [...playbookSubdirs, ...(allTasks(play).some(hasDynamicVarsPath) ? ['vars'] : [])].map((name) =>
        join(play.playbookDir, name),
      ),
    ),
  ]
  return {
    named: plan.plays.flatMap((play) =>
      allTasks(play).flatMap((task) => referencedPaths(task, play.playbookDir)),
    ),
    possible: candidates.map((path) => resolve(cwd, path)),
    // These directories are on search paths, so the pods must know which of their entries were not sent.
    searched: [cwd, ...plan.plays.map(({ playbookDir }) => playbookDir)]
      .flatMap((dir) => ['roles', 'vars'].map((name) => resolve(cwd, dir, name)))
      .filter(disk.isDirectory),
    varsDirs: [...new Set(plan.plays.map(({ playbookDir }) => resolve(cwd, playbookDir, 'vars')))],
  }
}
