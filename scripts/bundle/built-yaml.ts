import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { diskFiles } from '../../runner/syntax/files.js'
import { digestOfText, packYaml, unpackYaml } from '../../runner/syntax/packed-yaml.js'
import { parseYaml } from '../../runner/syntax/yaml.js'

/** Returns the paths of the YAML files of the shipped roles and playbooks. */
export const shippedYamlPaths = (root: string): string[] =>
  ['playbooks', 'roles'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.ya?ml$/.test(name))
      .sort()
      .map((name) => join(root, folder, name)),
  )

/** Parses and packs these files. Omits a file that has a diagnostic or does not survive packing, so that a run parses it. */
export function packFiles(paths: readonly string[]): [digest: string, packed: string][] {
  const files = diskFiles()
  return paths.flatMap((path): [string, string][] => {
    const file = files.read(path)!
    let hasDiagnostic = false
    const node = parseYaml(file, () => {
      hasDiagnostic = true
    })
    if (!node || hasDiagnostic) return []
    const packed = packYaml(node)
    return isDeepStrictEqual(unpackYaml(packed, file), node) ? [[digestOfText(file.text), packed]] : []
  })
}

/**
 * Generates the source that replaces runner/syntax/shipped-yaml.ts in the bundle. The table is next to the bundle, where a run of
 * other playbooks does not pay for it.
 */
export function builtYaml(root: string, out: string): string {
  mkdirSync(out, { recursive: true })
  writeFileSync(join(out, 'shipped-yaml.json'), JSON.stringify(packFiles(shippedYamlPaths(root))))
  return `import { readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { shippedFolder } from '../library/shipped-folder.js'
import { diskFiles } from './files.js'
let table
const find = (key) => (table ??= new Map(JSON.parse(readFileSync(__dirname + '/shipped-yaml.json', 'utf8')))).get(key)
export const shippedYaml = { root: dirname(shippedFolder('roles', diskFiles())) + '/', find }`
}
