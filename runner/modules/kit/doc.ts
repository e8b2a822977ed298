import { z } from 'zod'
import type { AnyModule } from './module.js'
import { unsupportedArguments } from './unsupported-arguments.js'
import { defaultDescription } from './usual-arguments.js'
import { isWithoutEffect } from './without-effect.js'

/** The documentation of one argument. */
export interface ArgumentDoc {
  readonly name: string
  /** The type, such as `text`, `boolean`, `integer` or `list of text`, or the allowed values. */
  readonly type: string
  readonly required: boolean
  /** The default value in YAML notation, if there is one. */
  readonly default?: string
  readonly description: string
  /** The nested fields, if the argument is a mapping. */
  readonly fields?: readonly ArgumentDoc[]
}

/** The subset of JSON Schema that module schemas are converted to. */
interface Schema {
  readonly type?: string | readonly string[]
  readonly description?: string
  readonly default?: unknown
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly pattern?: string
  readonly anyOf?: readonly Schema[]
  readonly items?: Schema
  readonly properties?: Readonly<Record<string, Schema>>
  readonly required?: readonly string[]
}

/** Returns a module's arguments: first the conditions, then the schema's fields in declaration order. */
export function argumentsOf(
  module: Pick<AnyModule, 'name' | 'args' | 'aliases'> & { readonly conditions?: readonly string[] },
): ArgumentDoc[] {
  const schema = z.toJSONSchema(module.args, { io: 'input', unrepresentable: 'any' }) as Schema
  const conditions = (module.conditions ?? []).map((name) => ({
    name,
    type: 'condition | list of conditions',
    required: true,
    description: 'Conditions, as in `when`.',
  }))
  const withDescription = (row: ArgumentDoc): ArgumentDoc =>
    row.description === '' ? { ...row, description: defaultDescription(module.name, row.name) } : row
  const rows = fieldsOf(schema, module.args).map(withDescription)
  return [...conditions, ...rows.map((row) => withAliases(row, module.aliases))]
}

function withAliases(row: ArgumentDoc, aliases: AnyModule['aliases'] = {}): ArgumentDoc {
  const names = Object.keys(aliases).filter((alias) => aliases[alias] === row.name)
  if (names.length === 0) return row
  const aliasNote = `Alias${names.length > 1 ? 'es' : ''}: ${names.map((alias) => `\`${alias}\``).join(', ')}.`
  return { ...row, description: row.description === '' ? aliasNote : `${row.description} ${aliasNote}` }
}

function fieldsOf({ properties = {}, required = [] }: Schema, type: unknown): ArgumentDoc[] {
  return Object.entries(properties).map(([name, property]) => {
    const declared = shapeOf(type)?.[name]
    const fields = flatten(property).flatMap((part) => fieldsOf(part, declared))
    return {
      name,
      type: typeOf(property),
      required: required.includes(name),
      ...defaultOf(declared),
      description: property.description ?? '',
      ...(fields.length === 0 ? {} : { fields }),
    }
  })
}

/** Flattens arguments and their nested fields, which are named `argument.field`. */
const withFields = (rows: readonly ArgumentDoc[], prefix = ''): ArgumentDoc[] =>
  rows.flatMap((row) => [
    { ...row, name: `${prefix}${row.name}` },
    ...withFields(row.fields ?? [], `${prefix}${row.name}.`),
  ])

/** The zod internals needed to read defaults, because JSON Schema omits a default that is transformed. */
interface ZodInternals {
  readonly shape?: Readonly<Record<string, unknown>>
  readonly _zod: {
    readonly def: {
      readonly type: string
      readonly defaultValue?: unknown
      readonly innerType?: ZodInternals
    }
  }
}

const shapeOf = (type: unknown): ZodInternals['shape'] => {
  const declared = type as ZodInternals | undefined
  return declared?.shape ?? (declared?._zod.def.innerType && shapeOf(declared._zod.def.innerType))
}

function defaultOf(type: unknown): Pick<ArgumentDoc, 'default'> {
  const def = (type as ZodInternals | undefined)?._zod.def
  if (def?.type !== 'default') return {}
  const written = JSON.stringify(def.defaultValue)
  return written === undefined || ['""', '{}', '[]'].includes(written) ? {} : { default: written }
}

/** Returns the documented type. Numeric strings are documented as numbers, and boolean words as booleans. */
function typeOf(schema: Schema): string {
  const parts = flatten(schema)
  const words = parts.flatMap((part) =>
    (part.enum ?? (part.const === undefined ? [] : [part.const])).map(String),
  )
  const kinds = new Set(
    parts.filter((part) => !part.enum && part.const === undefined).flatMap((part) => part.type),
  )
  const list = parts.find((part) => part.type === 'array')
  if (list) return `list of ${list.items ? typeOf(list.items) : 'anything'}`
  const names = [...words]
  if (kinds.has('boolean')) names.push('boolean')
  else if (kinds.has('string')) names.push(numberType(parts) ?? 'text')
  else if (kinds.has('integer')) names.push('integer')
  else if (kinds.has('number')) names.push('number')
  if (kinds.has('object')) names.push('mapping')
  return names.join(' | ') || 'anything'
}

/** Returns `integer` or `number` if the schema accepts only numeric strings. */
function numberType(parts: readonly Schema[]): string | undefined {
  const digits = parts.every(
    (part) => ![part.type].flat().includes('string') || part.pattern?.match(/^\^-?\??\\d/),
  )
  if (!digits) return undefined
  return parts.some((part) => part.type === 'integer') ? 'integer' : 'number'
}

const flatten = (schema: Schema): readonly Schema[] => schema.anyOf?.flatMap(flatten) ?? [schema]

/** Splits the arguments into documented rows and the names of those that are accepted without effect. */
function documentedArguments(module: AnyModule): {
  rows: readonly ArgumentDoc[]
  ignored: readonly string[]
} {
  const all = argumentsOf(module)
  return {
    rows: withFields(all.filter(({ description }) => !isWithoutEffect(description))),
    ignored: all.filter(({ description }) => isWithoutEffect(description)).map((row) => row.name),
  }
}

const width = 80

/** Renders a name, and its description indented below it. */
export const docEntry = (name: string, description: string): string[] => [
  `  ${name}`,
  ...wrap(description, width - 6).map((line) => `      ${line}`),
]

/** Renders a module's documentation for the terminal. */
export function docText(module: AnyModule, aliases: readonly string[] = []): string {
  const { name, doc } = module
  const { rows: described, ignored } = documentedArguments(module)
  const rows = described.map((row) => {
    const notes = [
      row.type,
      ...(row.required ? ['required'] : []),
      ...(row.default ? [`default ${row.default}`] : []),
    ]
    return docEntry(`${row.name}  (${notes.join(', ')})`, row.description)
  })
  const unsupported = Object.entries(unsupportedArguments[name] ?? {}).map(([argument, reason]) =>
    docEntry(argument, reason),
  )
  const freeFormNote = module.freeForm
    ? [`The short form \`${name}: text\` sets ${module.freeForm}.`, '']
    : []
  return `${[
    `${name}: ${doc.summary}`,
    '',
    ...(doc.description ? [...wrap(doc.description, width), ''] : []),
    ...(aliases.length > 0 ? [`Other names: ${aliases.join(', ')}.`, ''] : []),
    ...freeFormNote,
    ...(rows.length > 0 ? ['arguments:', ...rows.flat(), ''] : ['This module has no arguments.', '']),
    ...(ignored.length > 0
      ? [
          'accepted, but without effect:',
          ...wrap(ignored.join(', '), width - 2).map((line) => `  ${line}`),
          '',
        ]
      : []),
    ...(unsupported.length > 0 ? ['not supported, unlike in Ansible:', ...unsupported.flat(), ''] : []),
    'examples:',
    ...doc.examples.flatMap((example) => [
      '',
      ...example
        .trimEnd()
        .split('\n')
        .map((line) => `  ${line}`),
    ]),
  ].join('\n')}\n`
}

function wrap(body: string, width: number): string[] {
  const lines: string[] = []
  for (const word of body.split(/\s+/).filter((part) => part !== '')) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + 1 + word.length <= width)
      lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}
