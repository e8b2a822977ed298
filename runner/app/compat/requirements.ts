import { basename, relative, resolve } from 'node:path'
import { isMapping } from '../../expression/jinja/values/values.js'
import type { Files } from '../../syntax/files.js'
import { toPlain } from '../../syntax/read.js'
import { parseYamlData } from '../../syntax/yaml.js'
import { quote } from '../../transport/quote.js'

/** The entries of one `requirements.yml` that are not installed, and the command that installs them. */
export interface MissingRequirements {
  readonly names: readonly string[]
  readonly command: string
}

interface SearchPaths {
  readonly cwd: string
  /** The directories that may contain a `requirements.yml`. */
  readonly projectDirs: readonly string[]
  readonly rolePaths: readonly string[]
  /** This is a function because computing the paths may start Python. */
  collectionPaths(): readonly string[]
  readonly files: Files
}

const fileNames = ['', 'roles/', 'collections/'].flatMap((dir) => [
  `${dir}requirements.yml`,
  `${dir}requirements.yaml`,
])

/** Finds required roles and collections that are not installed. Ignores versions, and collections given only by URL. */
export function missingRequirements({
  cwd,
  projectDirs,
  rolePaths,
  collectionPaths,
  files,
}: SearchPaths): MissingRequirements[] {
  const isIn = (folders: readonly string[], path: string): boolean =>
    folders.some((folder) => files.isDirectory(resolve(folder, path)))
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
      role: namesOf(roles)
        .map(roleName)
        .filter((name) => !isIn(roleFolders, name)),
      collection: namesOf(collections).filter((name) => /^\w+\.\w+$/.test(name) && !hasCollection(name)),
    }
    const shown = relative(cwd, path)
    return Object.entries(missing)
      .filter(([, names]) => names.length > 0)
      .map(([kind, names]) => ({
        names,
        command: `ansible-galaxy ${kind} install -r ${/^[\w./-]+$/.test(shown) ? shown : quote(shown).toString()}`,
      }))
  })
}

const namesOf = (entries: unknown): string[] =>
  (Array.isArray(entries) ? entries : [])
    .map((entry) => (isMapping(entry) ? (entry.name ?? entry.role ?? entry.src) : entry))
    .filter((name) => typeof name === 'string')

/** Returns the directory name that a role is installed under: NAME in `SOURCE,VERSION,NAME`, or the URL's last segment. */
function roleName(entry: string): string {
  const [source = '', , name] = entry.split(',')
  return name ?? basename(source).replace(/\.(?:git|tar\.gz)$/, '')
}
