import { z } from 'zod'
import { argumentsOf } from '../modules/kit/doc.js'
import type { AnyModule } from '../modules/kit/module.js'
import { allModules, type Library } from '../modules/library.js'
import { type Directive, directiveDocs } from '../playbook/read/directives.js'
import { orTemplate, type Schema } from './keywords.js'

type DocumentedModule = Pick<AnyModule, 'name' | 'doc' | 'args' | 'freeForm' | 'aliases'>

/** Returns the argument schema of each module and directive that a task can use. */
export function moduleSchemas(library: Library): Readonly<Record<string, Schema>> {
  const directives = directiveDocs.filter(({ name }) => name !== 'import_playbook')
  return Object.fromEntries(
    [...allModules(library), ...directives].map((one) => [
      one.name,
      schemaOf(one as unknown as DocumentedModule & Directive),
    ]),
  )
}

function schemaOf(module: DocumentedModule): Schema {
  const written = z.toJSONSchema(module.args, {
    io: 'input',
    unrepresentable: 'any',
    target: 'draft-7',
  }) as Schema
  const fields = (written.properties ?? {}) as Readonly<Record<string, Schema>>
  const documented = argumentsOf(module).map(({ name, description }): [string, Schema] => {
    const { default: _, ...field } = fields[name] ?? {}
    return [name, { ...withTemplates(field), description }]
  })
  const aliases = Object.entries(module.aliases ?? {}).map(([alias, name]): [string, Schema] => {
    return [alias, { ...withTemplates(fields[name] ?? {}), description: `Alias of ${name}.` }]
  })
  const isOpen = written.properties === undefined || written.additionalProperties !== false
  const args = {
    type: 'object',
    properties: Object.fromEntries([...aliases, ...documented]),
    ...(isOpen ? {} : { additionalProperties: false }),
  }
  return { description: module.doc.summary, anyOf: [args, { type: ['string', 'number', 'null', 'array'] }] }
}

/** Rewrites a schema to also accept a template for any value, at any depth. */
function withTemplates(schema: Schema): Schema {
  const { properties, items, additionalProperties, anyOf, ...rest } = schema
  const isSchema = (value: unknown): value is Schema => typeof value === 'object' && value !== null
  const inner: Schema = {
    ...rest,
    ...(isSchema(properties) && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, each]) => [name, withTemplates(each as Schema)]),
      ),
    }),
    ...(isSchema(items) && { items: withTemplates(items) }),
    ...(additionalProperties !== undefined && {
      additionalProperties: isSchema(additionalProperties)
        ? withTemplates(additionalProperties)
        : additionalProperties,
    }),
    ...(Array.isArray(anyOf) && { anyOf: anyOf.map(withTemplates) }),
  }
  return orTemplate(inner)
}
