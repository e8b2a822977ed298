import { resolve } from 'node:path'
import type { ArgumentOption } from '../modules/control/validate-argument-spec.js'
import { diskFiles, type Files } from '../syntax/files.js'
import { toPlain } from '../syntax/read.js'
import { parseYamlData } from '../syntax/yaml.js'
import { rolesIn } from './find.js'
import { shippedFolder } from './shipped-folder.js'

/** A variable in the argument specs of the shipped roles. */
export interface DocumentedVariable {
  readonly option: ArgumentOption
  readonly roles: readonly string[]
}

/** What the argument spec of a role says about it. The options are those of all its entry points. */
export interface DocumentedRole {
  readonly summary: string
  readonly options: Readonly<Record<string, ArgumentOption>>
}

interface Spec {
  readonly short_description?: string
  readonly options?: Record<string, ArgumentOption>
}

function specsIn(file: ReturnType<Files['read']>): Readonly<Record<string, Spec | null>> {
  const node = file && parseYamlData(file, () => undefined)
  return (node && (toPlain(node) as { argument_specs?: Record<string, Spec> } | null)?.argument_specs) ?? {}
}

/** Reads the documentation of the role in a directory. */
export function documentedRole(folder: string, files: Files): DocumentedRole {
  const names = ['argument_specs.yaml', 'argument_specs.yml', 'main.yaml', 'main.yml']
  const specs = specsIn(names.map((name) => files.read(resolve(folder, 'meta', name))).find(Boolean))
  const options = Object.values(specs).flatMap((spec) => Object.entries(spec?.options ?? {}))
  return {
    summary: specs.main?.short_description ?? '',
    options: Object.fromEntries(options.map(([name, option]) => [name, option ?? {}])),
  }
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
    const specs = file?.text.includes('type:') ? Object.values(specsIn(file)) : []
    for (const [name, option] of specs.flatMap((spec) => Object.entries(spec?.options ?? {}))) {
      const other = found.get(name)
      // Of several declarations, the one with a context is the definition.
      const definition = other && !option.context ? other.option : option
      found.set(name, { option: definition, roles: [...new Set([...(other?.roles ?? []), role])] })
    }
  }
  known = found
  return found
}
