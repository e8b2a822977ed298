import { readdirSync, readFileSync } from 'node:fs'
import type { ArgumentOption } from '../../runner/modules/control/validate-argument-spec.js'
import { toPlain } from '../../runner/syntax/read.js'
import { parseYaml } from '../../runner/syntax/yaml.js'

const repoRoot = new URL('../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, repoRoot), 'utf8')

/** Returns the names of the shipped roles, except those that only provide modules. */
export const shippedRoles = (): string[] =>
  readdirSync(new URL('roles/', repoRoot)).filter(
    (role) => !['lib', 'names.json', 'README.md'].includes(role),
  )

export function optionsOf(role: string): Record<string, ArgumentOption> {
  const path = `roles/${role}/meta/argument_specs.yaml`
  const node = parseYaml({ path, text: read(path) }, ({ message }) => {
    throw new Error(`${path}: ${message}`)
  })
  const { argument_specs } = toPlain(node!) as {
    argument_specs: { main: { options?: Record<string, ArgumentOption> } }
  }
  return argument_specs.main.options ?? {}
}
