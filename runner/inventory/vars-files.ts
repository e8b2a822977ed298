import { join } from 'node:path'
import type { Report } from '../errors.js'
import type { DirectoryEntry, Files } from '../syntax/files.js'
import type { Layer, LayerName } from '../vars/layers.js'
import { loadVariables } from '../vars/load.js'

/** The location of the `group_vars` and `host_vars` directories. */
type VarsOrigin = 'inventory' | 'playbook'

/** The variables from the `group_vars` and `host_vars` next to an inventory or playbook. */
export interface VarsFolders {
  readonly place: VarsOrigin
  readonly groups: ReadonlyMap<string, readonly Layer[]>
  readonly hosts: ReadonlyMap<string, readonly Layer[]>
}

interface VarsContext {
  readonly hosts: ReadonlyMap<string, unknown>
  readonly groups: ReadonlyMap<string, unknown>
  readonly files: Files
  readonly report: Report
}

/** The allowed extensions of a variable file, in the order they are tried. */
const extensions = ['', '.yml', '.yaml', '.json']

/** Files with these extensions are loaded in addition, and last, as the community.sops vars plugin does. */
const sopsExtensions = ['.sops.yaml', '.sops.yml', '.sops.json']
const hasSopsExtension = (path: string): boolean => sopsExtensions.some((ending) => path.endsWith(ending))

export const groupLayerName = (origin: VarsOrigin, group: string): LayerName =>
  group === 'all' ? `${origin}-group-vars-all` : `${origin}-group-vars-files`

/** Loads a directory's `group_vars/` and `host_vars/` for the known groups and hosts. */
export function readVarsFolders(dir: string, origin: VarsOrigin, context: VarsContext): VarsFolders {
  const groupLayer = (name: string): LayerName => groupLayerName(origin, name)
  const hosts = new Set([...context.hosts.keys(), 'localhost'])
  return {
    place: origin,
    groups: readFolder(join(dir, 'group_vars'), context.groups.keys(), groupLayer, context),
    hosts: readFolder(join(dir, 'host_vars'), hosts, () => `${origin}-host-vars-files`, context),
  }
}

function readFolder(
  dir: string,
  names: Iterable<string>,
  layerName: (name: string) => LayerName,
  context: VarsContext,
): ReadonlyMap<string, readonly Layer[]> {
  const entries = new Map((context.files.list(dir) ?? []).map((entry) => [entry.name, entry]))
  const found = new Map<string, Layer[]>()
  if (entries.size === 0) return found
  for (const name of names) {
    const encrypted = sopsExtensions.filter((ending) => entries.has(name + ending))
    const paths = [
      ...pathsFor(dir, name, entries, context),
      ...encrypted.map((ending) => join(dir, name + ending)),
    ]
    paths.sort((a, b) => Number(hasSopsExtension(a)) - Number(hasSopsExtension(b)))
    const layers = paths.flatMap((path) => readLayer(path, layerName(name), context))
    if (layers.length > 0) found.set(name, layers)
  }
  return found
}

/** Returns the files for a name. Ansible uses only the first matching entry, so any others cause a warning. */
function pathsFor(
  dir: string,
  name: string,
  entries: Map<string, DirectoryEntry>,
  context: VarsContext,
): string[] {
  const [first, ...others] = extensions.flatMap((ending) => entries.get(name + ending) ?? [])
  if (!first) return []
  for (const other of others)
    context.report({
      code: 'inventory',
      message: `${join(dir, other.name)} is ignored, because ${join(dir, first.name)} exists`,
      hint: 'keep one of them, or move both into a directory',
      severity: 'warning',
    })
  return first.isDirectory ? filesBelow(join(dir, first.name), context.files) : [join(dir, first.name)]
}

/** Lists the variable files in a directory recursively, by name. Skips hidden files and editor backups. */
export function filesBelow(dir: string, files: Files): string[] {
  const entries = (files.list(dir) ?? []).filter(({ name }) => !name.startsWith('.') && !name.endsWith('~'))
  return entries.flatMap(({ name, isDirectory }) => {
    if (isDirectory) return filesBelow(join(dir, name), files)
    return /^[^.]+$|\.(?:yml|yaml|json)$/.test(name) ? [join(dir, name)] : []
  })
}

function readLayer(path: string, name: LayerName, { files, report }: VarsContext): Layer[] {
  const vars = loadVariables(path, name, files, report)
  return vars ? [{ name, vars }] : []
}
