import { InputError, type Report } from '../errors.js'
import { sopsFormat } from '../secrets/sops.js'
import { type SourceFile, withholdValues } from '../source.js'
import type { Files } from '../syntax/files.js'
import { asMapping } from '../syntax/read.js'
import { parseYaml } from '../syntax/yaml.js'
import type { LayerName, Variable } from './layers.js'
import { variablesFromNode } from './variables.js'

/**
 * Reads an inventory, a variable file or an `-e @file`. Checks the size and encoding, and decrypts ansible-vault and sops files.
 * @returns `undefined` if the file does not exist
 * @throws InputError if it cannot be read or decrypted
 */
export function readVariableSource(path: string, files: Files): SourceFile | undefined {
  const file = files.read(path)
  if (!file || !sopsFormat(file)) return file
  if (files.openSops) return files.openSops(file)
  throw new InputError([{ code: 'missing-file', message: `${path} is encrypted with sops` }])
}

/** Disables sops decryption, for files that a run may never use. sops keeps names readable, so listing them needs no key. */
export const namesOnly = (files: Files): Files => ({ ...files, openSops: (file) => file })

/** Loads the variables of a YAML or JSON file. Returns undefined if it is missing or empty, or after reporting an error. */
export function loadVariables(
  path: string,
  layer: LayerName,
  files: Files,
  report: Report,
): Map<string, Variable> | undefined {
  // Role files are code in the role's language. All other files may contain passwords and may use either language.
  const isRole = layer === 'role-defaults' || layer === 'role-vars'
  try {
    const file = readVariableSource(path, files)
    const root = file && parseYaml(isRole ? file : withholdValues(file), report)
    const mapping = root && asMapping(root, 'a file of variables', report)
    return (
      mapping && variablesFromNode(mapping, layer, report, isRole ? {} : { jinja: 'inventory', note: path })
    )
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    for (const diagnostic of error.diagnostics) report(diagnostic)
    return undefined
  }
}
