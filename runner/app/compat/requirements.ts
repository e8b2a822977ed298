import { basename, relative, resolve } from 'node:path'
import { isMapping } from '../../expression/jinja/values/values.js'
import type { Files } from '../../syntax/files.js'
import { toPlain } from '../../syntax/read.js'
import { parseYamlData } from '../../syntax/yaml.js'
import { quote } from '../../transport/quote.js'

/** What one `requirements.yml` lists and is not installed. */
export interface MissingRequirements {
  readonly names: readonly string[]
  readonly command: string
}

interface Places {
  readonly cwd: string
  /** Where a `requirements.yml` may be. */
  readonly projectDirs: readonly string[]
  readonly rolePaths: readonly string[]
  /** Asking for them may start Python. */
  collectionPaths(): readonly string[]
  readonly files: Files
}

const fileNames = ['', 'roles/', 'collections/'].flatMap((dir) => [`${dir}requirements.yml`, `${dir}requirements.yaml`])

/** Versions are not compared, and a collection that is given by its URL has no name to look for. */
export function missingRequirements({ cwd, projectDirs, rolePaths, collectionPaths, files }: Places): MissingRequirements[] {
  const isIn = (folders: readonly string[], path: string): boolean => folders.some((folder) => files.isDirectory(resolve(folder, path)))
  const roleFolders = [...projectDirs.map((dir) => resolve(dir, 'roles')), ...rolePaths]
  const hasCollection = (name: string): boolean => {
    const folders = [...projectDirs.map((dir) => resolve(dir, 'collections')), ...collectionPaths()]
    const path = name.replace('.', '/')
    return isIn(folders, `ansible_collections/${path}`) || isIn(folders, `../ansible_collections/${path}`)
  }
  const paths = new Set(projectDirs.flatMap((dir) => fileNames.map((name) => resolve(dir, name))))
  return [...paths].flatMap((path) => {
    const file = files.read(path)
    const root = file && parseYamlData(file, () => undefined)
    const listed = root && toPlain(root)
    const { roles, collections } = isMapping(listed) ? listed : { roles: listed, collections: [] }
    const missing = {
      role: namesOf(roles).map(roleName).filter((name) => !isIn(roleFolders, name)),
      collection: namesOf(collections).filter((name) => /^\w+\.\w+$/.test(name) && !hasCollection(name)),
    }
    const shown = relative(cwd, path)
    return Object.entries(missing)
      .filter(([, names]) => names.length > 0)
      .map(([kind, names]) => ({ names, command: `ansible-galaxy ${kind} install -r ${/^[\w./-]+$/.test(shown) ? shown : quote(shown).toString()}` }))
  })
}

const namesOf = (entries: unknown): string[] =>
  (Array.isArray(entries) ? entries : [])
    .map((entry) => (isMapping(entry) ? (entry.name ?? entry.role ?? entry.src) : entry))
    .filter((name) => typeof name === 'string')

/** The directory that a role is installed to: `SOURCE,VERSION,NAME`, or the last part of its URL. */
function roleName(entry: string): string {
  const [source = '', , name] = entry.split(',')
  return name ?? basename(source).replace(/\.(?:git|tar\.gz)$/, '')
}
