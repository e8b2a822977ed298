import { basename, dirname, resolve } from 'node:path'
import { didYouMean } from '../../../errors.js'
import type { Span } from '../../../source.js'
import type { ParseContext, Reader } from '../context.js'

/** Where a role is named: the playbook's folder, and the role that names it. */
export type Near = Pick<ParseContext, 'playbookDir' | 'collections'> & {
  readonly role?: { readonly path: string } | undefined
}

/**
 * Where roles are looked for, in Ansible's order: beside the playbook, in the given folders, among those that ship, beside
 * the role that asks, and in the playbook's own folder.
 */
function roleFolders({ playbookDir, role }: Near, reader: Reader): string[] {
  const besideRole = role ? [dirname(role.path)] : []
  return [...new Set([resolve(playbookDir, 'roles'), ...reader.rolePaths, ...besideRole, playbookDir])]
}

/** The folder of a role, where there is one. `namespace.collection.role` is in a collection. */
export function roleFolder(name: string, near: Near, reader: Reader): string | undefined {
  const names = [name, ...(near.collections ?? []).map((collection) => `${collection}.${name}`)]
  const found = [
    ...names.flatMap((each) => collectionPaths(each, 'roles', near.playbookDir, reader.collectionPaths)),
    ...roleFolders(near, reader).map((folder) => resolve(folder, name)),
  ].find((candidate) => reader.files.isDirectory(candidate))
  if (found) return found
  const renamed = newName(name, reader)
  return renamed && roleFolder(renamed, near, reader)
}

/** The directory with the former names of the shipped roles and of their task files. It is the last of the role paths. */
export const aliasFolder = ({ rolePaths }: Reader): string =>
  resolve(rolePaths.at(-1) ?? '', 'tsplay_aliases')

function newName(name: string, reader: Reader): string | undefined {
  const names = JSON.parse(reader.files.read(`${aliasFolder(reader)}/roles.json`)?.text ?? '{}') as object
  return new Map<string, string>(Object.entries(names)).get(name)
}

/** The role that a playbook names, by its name or, where it stands so in a file, by a path. Reports one that is not there. */
export function findRole(name: string, span: Span, near: Near, reader: Reader): string | undefined {
  const isPath = /(^|\/)\.\.(\/|$)/.test(name) || name.startsWith('/')
  // What a host says must not lead out of the folders of roles.
  if (isPath && !span.file.text.slice(span.start, span.end).includes(name)) {
    reader.report({
      code: 'missing-role',
      message: `a role whose name is only known during the run cannot be a path: '${name}'`,
      span,
    })
    return undefined
  }
  const path = roleFolder(name, near, reader)
  if (path) return path
  const folders = roleFolders(near, reader)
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

/** Where the playbook `namespace.collection.name` may be. */
export function playbookFiles(name: string, playbookDir: string, folders: readonly string[]): string[] {
  const paths = collectionPaths(name, 'playbooks', playbookDir, folders)
  return paths.flatMap((path) => [`${path}.yml`, `${path}.yaml`])
}

/** Where `namespace.collection.name` may be, below each `collections` folder. */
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
