import { expect, it } from 'vitest'
import { type ArgumentDoc, argumentsOf } from '../../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../../runner/modules/kit/module.js'
import { directiveDocs } from '../../../runner/playbook/read/directives.js'
import { controlModules, modules } from '../../support/library.js'

const all = [
  ...Object.values(modules),
  ...Object.values(controlModules),
  ...directiveDocs,
] as readonly unknown[] as AnyModule[]

/** Returns the names of arguments that lack a description. Nested fields are named `argument.field`. */
const undocumentedNames = (rows: readonly ArgumentDoc[], prefix = ''): string[] =>
  rows.flatMap((row) => [
    ...(/^(Alias(es)?: .*)?$/.test(row.description) ? [`${prefix}${row.name}`] : []),
    ...undocumentedNames(row.fields ?? [], `${prefix}${row.name}.`),
  ])

it.each(all.map((module) => [module.name, module] as const))('%s describes each argument', (_, module) => {
  expect(undocumentedNames(argumentsOf(module))).toEqual([])
})
