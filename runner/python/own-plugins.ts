import { resolve } from 'node:path'
import type { Files } from '../syntax/files.js'

/** The subdirectories of a playbook or role that contain Ansible code. Ansible's path settings use the same names. */
export const pluginFolders = [
  'library',
  ...['action', 'filter', 'test', 'lookup'].map((kind) => `${kind}_plugins`),
]
export type PluginPaths = Readonly<Record<string, readonly string[]>>

/** Collections whose modules tsplay implements natively. */
const nativeCollections = /^(?:ansible\.\w+|community\.(?:general|crypto|mysql|postgresql)|kubernetes\.core)$/

/** Matches a key in the mapping that a filter or test plugin returns. */
const definition =
  /["'](\w+)["']\s*(?::|\]\s*=)\s*[A-Za-z_]|(?:dict\(|,)\s*(\w+)\s*=\s*(?:self\.\w|lambda|\w+\s*[,)])/g

/** Finds a project's modules and plugins, which take precedence over Ansible's, without starting Python. */
export class ProjectPlugins {
  readonly #names = new Set<string>()
  readonly #collections: string[]

  constructor(
    private readonly files: Files,
    paths: PluginPaths = {},
    collectionPaths: readonly string[] = [],
  ) {
    this.#collections = [...collectionPaths]
    for (const [folder, dirs] of Object.entries(paths)) for (const dir of dirs) this.#scan(dir, folder)
  }

  /** Adds the directory of a playbook or role. */
  add(dir: string): void {
    this.#collections.push(resolve(dir, 'collections'))
    for (const folder of pluginFolders) this.#scan(resolve(dir, folder), folder)
  }

  /** Whether the project defines this name. A qualified name such as `ansible.builtin.copy` never matches. */
  has(kind: 'module' | 'filter' | 'test' | 'lookup', name: string): boolean {
    return this.#names.size > 0 && this.#names.has(`${kind} ${name.replace(/^ansible\.legacy\./, '')}`)
  }

  isInCollection(module: string, collection: string): boolean {
    if (nativeCollections.test(collection)) return false
    const path = `ansible_collections/${collection.replace('.', '/')}/plugins/modules/${module}.py`
    return this.#collections.some((dir) => this.files.isFile(resolve(dir, path)))
  }

  #scan(dir: string, folder: string): void {
    const kind = /^(filter|test|lookup)_/.exec(folder)?.[1] ?? 'module'
    for (const { name, isDirectory } of this.files.isDirectory(dir) ? (this.files.list(dir) ?? []) : []) {
      const path = resolve(dir, name)
      if (isDirectory && !/^[._]/.test(name)) this.#scan(path, folder)
      else if (kind === 'module' || kind === 'lookup') this.#names.add(`${kind} ${name.replace(/\.py$/, '')}`)
      else if (name.endsWith('.py'))
        for (const [, quoted, bare] of this.files.read(path)?.text.matchAll(definition) ?? [])
          this.#names.add(`${kind} ${quoted ?? bare}`)
    }
  }
}
