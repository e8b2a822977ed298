import { existsSync, readdirSync, readFileSync } from 'node:fs'
import type { ArgumentOption } from '../../runner/modules/control/validate-argument-spec.js'
import { toPlain } from '../../runner/syntax/read.js'
import { parseYaml } from '../../runner/syntax/yaml.js'

const start = '<!-- variables -->'
const end = '<!-- /variables -->'
const repoRoot = new URL('../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, repoRoot), 'utf8')

/** Returns the names of the shipped roles, except those that only provide modules. */
export const shippedRoles = (): string[] =>
  readdirSync(new URL('roles/', repoRoot)).filter(
    (role) => !['lib', 'names.json', 'README.md'].includes(role),
  )

/**
 * Returns a render function for each role README, keyed by path. The function fills in the variable table from the role's
 * argument spec. READMEs without the table markers are skipped.
 */
export function rolePages(): Record<string, () => string> {
  const readmes = shippedRoles().map((role) => [role, `roles/${role}/README.md`] as const)
  const marked = readmes.filter(
    ([, path]) => existsSync(new URL(path, repoRoot)) && read(path).includes(start),
  )
  return Object.fromEntries(marked.map(([role, path]) => [path, () => withTable(role, read(path))]))
}

function withTable(role: string, text: string): string {
  const [before = '', rest = ''] = text.split(start)
  const after = rest.split(end)[1] ?? '\n'
  return `${before}${start}\n${table(optionsOf(role))}${end}${after}`
}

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

function table(options: Record<string, ArgumentOption>): string {
  const rows = Object.entries(options).map(
    ([name, option]) => `| \`${name}\` | ${typeOf(option)} | ${defaultOf(option)} | ${textOf(option)} |\n`,
  )
  return rows.length === 0
    ? ''
    : `| variable | type | default | meaning |\n|---|---|---|---|\n${rows.join('')}`
}

export function typeOf({ type = 'str', elements, choices, context }: ArgumentOption): string {
  if (choices) return choices.map((choice) => `\`${choice}\``).join(', ')
  return context?.types?.join(' or ') ?? (elements ? `${type} of ${elements}` : type)
}

const defaultOf = ({ required, default: value }: ArgumentOption): string =>
  required ? 'required' : value === undefined ? '' : `\`${JSON.stringify(value).replace(/^"(.+)"$/, '$1')}\``

const textOf = ({ description = '', no_log }: ArgumentOption): string =>
  [
    [description].flat().join(' ').replaceAll('|', '\\|').replaceAll('<', '&lt;'),
    ...(no_log ? ['Never shown.'] : []),
  ].join(' ')
