import { basename, resolve } from 'node:path'
import type { MappingNode, Node } from '../../../syntax/node.js'
import { asMapping, isNull } from '../../../syntax/read.js'
import { parseYaml } from '../../../syntax/yaml.js'
import { isConverted } from '../../../vars/typed.js'
import { dialectOf } from '../../dialect.js'
import { partlySecret } from '../../plays.js'
import type { Reader } from '../context.js'
import { checkFields, nodeOf } from '../structure.js'
import { readOptions } from './options.js'
import type { ArgumentSpec, EntryPoints, Options } from './types.js'

/** The allowed fields of an entry point. All except `options` are documentation. */
const entryPointFields = [
  'options',
  'short_description',
  'description',
  'author',
  'version_added',
  'seealso',
  'notes',
  'examples',
]

export function readArgumentSpecs(
  rolePath: string,
  meta: MappingNode | undefined,
  reader: Reader,
): EntryPoints | undefined {
  const specFile = ['argument_specs.yaml', 'argument_specs.yml']
    .map((name) => resolve(rolePath, 'meta', name))
    .find((candidate) => reader.files.isFile(candidate))
  const file = specFile && reader.files.read(specFile)
  const node = file ? parseYaml(file, reader.report) : meta
  const mapping = node && asMapping(node, 'argument specs', reader.report)
  if (file && mapping) checkFields(mapping, ['argument_specs'], 'argument specs', reader)
  const listed = mapping && nodeOf(mapping, 'argument_specs')
  const specs = listed && !isNull(listed) ? asMapping(listed, "'argument_specs'", reader.report) : undefined
  return specs?.entries.map(({ key, value }) => [key, optionsOf(key, value, reader)] as const)
}

/** Lists the secret variables of a role. In a shipped role, any option that takes text may hold a secret. */
export const secretsOf = (
  options: readonly (readonly [name: string, option: { no_log?: boolean; type?: string }])[],
  isShipped: boolean,
): string[] =>
  options.flatMap(([name, { no_log, type = 'str' }]) => [
    ...(no_log ? [name] : []),
    ...(isShipped && ['str', 'list', 'dict', 'raw'].includes(type) ? [`${name}${partlySecret}`] : []),
  ])

/** Returns the spec of an entry point. As in Ansible, that is the task file named by `tasks_from`, or `main`. */
export function specFor(all: EntryPoints, tasksFrom: string | undefined, isShipped: boolean): ArgumentSpec {
  const entryPoint = basename(tasksFrom ?? 'main').replace(/\.(?:ya?ml|json)$/, '')
  const secrets = all.flatMap(([, options]) => secretsOf(Object.entries(options), isShipped))
  const options = all.find(([name]) => name === entryPoint)?.[1] ?? {}
  const types = [...all.map(([, each]) => each), options]
    .flatMap((each) => Object.entries(each))
    // Skip Ansible options: Ansible converts values only to validate them, and leaves the variables unchanged.
    .filter(([, option]) => isConverted(option) && !option.converts)
  return { options, secrets, types: new Map(types) }
}

function optionsOf(entryPoint: string, spec: Node, reader: Reader): Options {
  const what = `the entry point '${entryPoint}'`
  const mapping = asMapping(spec, what, reader.report)
  if (!mapping) return {}
  if (!dialectOf(spec.span).allowsIdleKeywords) checkFields(mapping, entryPointFields, what, reader)
  return readOptions(nodeOf(mapping, 'options'), what, reader)
}
