import type { ArgumentOption } from '../../runner/modules/control/validate-argument-spec.js'
import type { SourceFile } from '../../runner/source.js'
import { toPlain } from '../../runner/syntax/read.js'
import { child, entriesOf, interfaceOf, oncePerFile, placeOf, roleOf, stepsOf, yamlOf } from './sources.js'

/** The interfaces of an interface.ts, and the settings and options that users give. */
type Kind = 'Results' | 'Variables' | 'Params' | 'Inputs' | 'setting' | 'option'

/** A name that every role may read. */
export interface Declaration {
  readonly name: string
  readonly kind: Kind
  readonly role: string
  readonly at: string
  /** The type, as TypeScript. */
  readonly type: string
  readonly isOptional?: boolean
  readonly comment?: string
}

export const isFromUser = ({ kind }: Declaration): boolean => kind === 'setting' || kind === 'option'

/** Returns the TypeScript that imports a file into the generated program, which is three directories deep. */
export const importOf = (path: string): string => `import('../../../${path.replace(/\.ts$/, '.js')}')`

export const declarationsIn = oncePerFile((file): Declaration[] => {
  const role = roleOf(file.path)
  if (file.path === interfaceOf(role)) return membersOf(file)
  const isSpec = file.path.endsWith('/meta/argument_specs.yaml')
  const parents = isSpec
    ? entriesOf(child(yamlOf(file), 'argument_specs')).map(({ value }) => value)
    : [stepsOf(file)[0]]
  return parents
    .flatMap((parent) => entriesOf(child(parent, 'options')))
    .map(({ key, keySpan, value }) => ({
      name: key,
      kind: isSpec ? 'setting' : 'option',
      role,
      at: placeOf(keySpan),
      type: isSpec ? typeOf(toPlain(value) as ArgumentOption) : 'any',
    }))
})

/** Reads an interface.ts. The formatter puts each member on a new line, and indents it by two spaces. */
function membersOf(file: SourceFile): Declaration[] {
  const interfaces = file.text.matchAll(/^export interface (Results|Variables|Params|Inputs) \{$.*?^\}/gms)
  return [...interfaces].flatMap(({ 0: body, 1: kind, index: start }) =>
    [...body.matchAll(/^(?: {2}\/\*\*(.*?)\*\/\n)? {2}(?:readonly )?(\w+)(\??):/gms)].map((member) => ({
      name: member[2]!,
      kind: kind as Kind,
      role: roleOf(file.path),
      at: placeOf({ file, start: start + member.index + member[0].length }),
      type: `${importOf(file.path)}.${kind}['${member[2]}']`,
      isOptional: member[3] === '?',
      comment: member[1] ?? '',
    })),
  )
}

const scalarTypes: Readonly<Record<string, string>> = {
  str: 'string',
  path: 'string',
  int: 'number',
  float: 'number',
  bool: 'boolean',
}

function typeOf({ type = 'str', elements = 'raw', choices, options }: ArgumentOption): string {
  if (type === 'list') return `readonly (${typeOf({ type: elements, ...(options && { options }) })})[]`
  if (choices) return choices.map((choice) => JSON.stringify(choice)).join(' | ')
  if (options) return `{ ${Object.entries(options).map(([key, each]) => `'${key}': ${typeOf(each)}`)} }`
  return type === 'dict' ? 'Record<string, any>' : (scalarTypes[type] ?? 'any')
}
