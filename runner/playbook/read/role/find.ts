import { basename, dirname, resolve } from 'node:path'
import { didYouMean } from '../../../errors.js'
import { isNamesake } from '../../../library/copies.js'
import { sharedCode } from '../../../library/find.js'
import type { Span } from '../../../source.js'
import type { ParseContext, Reader } from '../context.js'
import { isShipped } from '../language.js'

/** The context of a role reference: the playbook's directory and the referring role. */
export type RoleSearchContext = Pick<ParseContext, 'playbookDir' | 'collections'> & {
  readonly role?: { readonly path: string } | undefined
}

/**
 * Returns the search path for roles, in Ansible's order: `roles` next to the playbook, the configured paths, the shipped roles,
 * the parent directory of the referring role, and the playbook's directory.
 */
function roleFolders({ playbookDir, role }: RoleSearchContext, reader: Reader): string[] {
  const siblingDirs = role ? [dirname(role.path)] : []
  return [...new Set([resolve(playbookDir, 'roles'), ...reader.rolePaths, ...siblingDirs, playbookDir])]
}

/** Returns a role's directory, or undefined if it is not found. `namespace.collection.role` is looked up in collections. */
export function roleFolder(name: string, context: RoleSearchContext, reader: Reader): string | undefined {
  const names = [name, ...(context.collections ?? []).map((collection) => `${collection}.${name}`)]
  const { files } = reader
  for (const each of names)
    for (const path of collectionPaths(each, 'roles', context.playbookDir, reader.collectionPaths))
      if (files.isDirectory(path)) return path
  return roleFolders(context, reader)
    .map((folder) => resolve(folder, name))
    .find((path) => files.isDirectory(path) && !isSkipped(path, context, reader))
}

/** Shipped playbooks and roles skip a role of the project that only has the name of a shipped role. */
function isSkipped(path: string, { playbookDir, role }: RoleSearchContext, reader: Reader): boolean {
  if (isShipped(path, reader)) return basename(path) === sharedCode
  const isForShipped = [playbookDir, role?.path].some((dir) => dir && isShipped(`${dir}/`, reader))
  return isForShipped && isNamesake(path, reader.files)
}

/** Resolves a role name, or a path if it is written literally. Reports an error if the role does not exist. */
export function findRole(
  name: string,
  span: Span,
  context: RoleSearchContext,
  reader: Reader,
): string | undefined {
  const isPath = /(^|\/)\.\.(\/|$)/.test(name) || name.startsWith('/')
  // A computed name may come from a host, so it must not escape the role directories.
  if (isPath && !span.file.text.slice(span.start, span.end).includes(name)) {
    reader.report({
      code: 'missing-role',
      message: `a role whose name is only known during the run cannot be a path: '${name}'`,
      span,
    })
    return undefined
  }
  const path = roleFolder(name, context, reader)
  if (path) return path
  const folders = roleFolders(context, reader)
  const known = folders
    .flatMap((folder) => reader.files.list(folder) ?? [])
    .filter(({ isDirectory }) => isDirectory)
    .map((entry) => entry.name)
  const guess = didYouMean(basename(name), known)
  reader.report({
    code: 'missing-role',
    message: `no role '${name}' in ${folders.join(', ')}`,
    span,
    hint: guess && `did you mean '${guess}'?`,
  })
  return undefined
}

/** Returns the candidate files for the playbook `namespace.collection.name`. */
export function playbookFiles(name: string, playbookDir: string, folders: readonly string[]): string[] {
  const paths = collectionPaths(name, 'playbooks', playbookDir, folders)
  return paths.flatMap((path) => [`${path}.yml`, `${path}.yaml`])
}

/** Returns the candidate paths for `namespace.collection.name`, one per collections directory. */
function collectionPaths(
  name: string,
  kind: 'roles' | 'playbooks',
  playbookDir: string,
  folders: readonly string[],
): string[] {
  const [, namespace, collection, rest] = /^(\w+)\.(\w+)\.([\w.]+)$/.exec(name) ?? []
  if (!namespace || !collection || !rest) return []
  return [resolve(playbookDir, 'collections'), ...folders].map((folder) =>
    resolve(
      basename(folder) === 'ansible_collections' ? folder : resolve(folder, 'ansible_collections'),
      namespace,
      collection,
      kind,
      rest.replaceAll('.', '/'),
    ),
  )
}
