import { dirname, resolve } from 'node:path'
import type { Files } from '../syntax/files.js'

/** The role subdirectories that contain modules, functions and fact groups. */
export const kinds = ['library', 'functions', 'facts'] as const

export interface CodeFile {
  readonly kind: (typeof kinds)[number]
  /** The file name without its extension. */
  readonly name: string
  readonly path: string
  readonly role?: string | undefined
}

export interface Project {
  readonly playbooks?: readonly string[]
  readonly cwd: string
  readonly rolePaths?: readonly string[]
  readonly files: Files
}

function playbookDirsOf({ playbooks = [], cwd, files }: Project): string[] {
  const candidates = playbooks.flatMap((name) => [resolve(cwd, name), resolve(cwd, 'playbooks', name)])
  return candidates.filter((path) => files.isFile(path)).map((path) => dirname(path))
}

/** Returns the directories that hold a project's roles, in the role search order. */
export function projectRoleFolders(project: Project, shipped: string): string[] {
  const { cwd, rolePaths = [] } = project
  const folders = new Set([
    ...playbookDirsOf(project).map((dir) => resolve(dir, 'roles')),
    ...rolePaths,
    resolve(cwd, 'roles'),
  ])
  return [...folders].filter((folder) => folder !== shipped)
}

/** Returns the parent directory of each role of a project, by the role's name. The first role of a name wins. */
function findProjectRoles(project: Project, shipped: string): ReadonlyMap<string, string> {
  const roles = new Map<string, string>()
  for (const folder of projectRoleFolders(project, shipped))
    for (const role of rolesIn(folder, project.files)) if (!roles.has(role)) roles.set(role, folder)
  return roles
}

/** Finds a project's code: `library/` next to the playbooks and in the current directory, and the code of its roles. */
export function findProjectCode(project: Project, shipped: string): CodeFile[] {
  const { cwd, files } = project
  return [
    ...[...new Set([...playbookDirsOf(project), resolve(cwd)])].flatMap((dir) =>
      codeIn(dir, 'library', files),
    ),
    ...[...findProjectRoles(project, shipped)].flatMap(([role, folder]) => findRoleCode(folder, role, files)),
  ]
}

export const rolesIn = (folder: string, files: Files): string[] =>
  (files.list(folder) ?? []).filter(({ isDirectory }) => isDirectory).map(({ name }) => name)

/** The directory beside the shipped roles that has their shared TypeScript. */
export const sharedCode = 'lib'

export const shippedRolesIn = (folder: string, files: Files): string[] =>
  rolesIn(folder, files)
    .filter((name) => name !== sharedCode)
    .sort()

export const findRoleCode = (folder: string, role: string, files: Files): CodeFile[] =>
  kinds.flatMap((kind) => codeIn(`${folder}/${role}`, kind, files, role))

/** Lists the code files of one kind. Files whose names start with `.` or `_` contain shared code and are skipped. */
function codeIn(dir: string, kind: CodeFile['kind'], files: Files, role?: string): CodeFile[] {
  const pattern = kind === 'library' ? /^([^._][^.]*)\.(?:ts|js|mjs)$/ : /^([^._][^.]*)\.ts$/
  const folder = resolve(dir, kind)
  if (!files.isDirectory(folder)) return []
  return (files.list(folder) ?? []).flatMap((entry) => {
    const name = pattern.exec(entry.name)?.[1]
    return name === undefined || entry.isDirectory
      ? []
      : [{ kind, name, path: `${folder}/${entry.name}`, role }]
  })
}
