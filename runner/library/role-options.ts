import { resolve } from 'node:path'
import type { ArgumentOption } from '../modules/control/validate-argument-spec.js'
import { diskFiles } from '../syntax/files.js'
import { toPlain } from '../syntax/read.js'
import { parseYamlData } from '../syntax/yaml.js'
import { rolesIn } from './find.js'
import { shippedFolder } from './shipped-folder.js'

/** A variable in the argument specs of the shipped roles. */
export interface DocumentedVariable {
  readonly option: ArgumentOption
  readonly roles: readonly string[]
}

interface SpecFile {
  readonly argument_specs?: Record<string, { readonly options?: Record<string, ArgumentOption> }>
}

let known: ReadonlyMap<string, DocumentedVariable> | undefined

/** Returns the variables of the shipped roles. The reference, the editor's schema and the checks all read this table. */
export function documentedVariables(): ReadonlyMap<string, DocumentedVariable> {
  if (known) return known
  const files = diskFiles()
  const folder = shippedFolder('roles', files)
  const found = new Map<string, DocumentedVariable>()
  for (const role of rolesIn(folder, files).sort()) {
    const file = files.read(resolve(folder, role, 'meta/argument_specs.yaml'))
    const node = file?.text.includes('type:') ? parseYamlData(file, () => undefined) : undefined
    const specs = Object.values((node && (toPlain(node) as SpecFile).argument_specs) ?? {})
    for (const [name, option] of specs.flatMap(({ options }) => Object.entries(options ?? {}))) {
      const other = found.get(name)
      // Of several declarations, the one with a context is the definition.
      const definition = other && !option.context ? other.option : option
      found.set(name, { option: definition, roles: [...new Set([...(other?.roles ?? []), role])] })
    }
  }
  known = found
  return found
}
