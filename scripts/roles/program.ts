/**
 * Translates the YAML of roles and playbooks to one TypeScript file. Declared names are its constants. Each role is a
 * namespace with its private names, and each value is a function, so that the compiler infers types in any order.
 */
import { findTags } from '../../runner/expression/template/tags.js'
import type { SourceFile, Span } from '../../runner/source.js'
import type { Node, ScalarNode } from '../../runner/syntax/node.js'
import { importOf } from './declarations.js'
import { type Context, translate } from './expression.js'
import { codeFiles, environment, functionFiles, globalTypes } from './globals.js'
import { byName, namesOf } from './names.js'
import { placeOf, roleOf, type Sources, textOf } from './sources.js'
import { type Origin, type Value, valuesIn } from './values.js'

export interface Expression {
  readonly source: string
  readonly file: SourceFile
  readonly start: number
}

/** Changes the code of each expression, for the audit. */
export type Instrument = (code: string, expression: Expression) => string

interface Program extends Context {
  readonly modules: ReadonlyMap<string, string>
  readonly instrument: Instrument
}

const prelude = `export {}
type $Names<Variables> = string extends keyof Variables ? never : keyof Variables
declare function $literal<T extends string | {}>(value: T): T
declare function $looped<Result, Item>(result: Result, item: Item): ${environment}.Looped<Result, Item>
declare function $table<T>(table: T): ${environment}.Table<T>
declare function $text(...parts: unknown[]): string`

/** Starts the code of a place in the source. compile.ts reports an error at the last mark before it. */
const mark = (span: Pick<Span, 'file' | 'start'>): string => `\n//@ ${placeOf(span)}\n`

export function programOf(sources: Sources, instrument: Instrument = (code) => code): string {
  const globals = globalTypes(sources, namesOf(sources))
  const program: Program = {
    functions: new Map([...functionFiles(sources)].map(([name, path]) => [name, roleOf(path)])),
    modules: codeFiles(sources, 'library'),
    isDeclared: (name) => globals.has(name),
    instrument,
  }
  const roles = [...new Set(sources.map(({ path }) => roleOf(path)))]
  const valuesOf = (role: string) => sources.filter(({ path }) => roleOf(path) === role).flatMap(valuesIn)
  return [
    prelude,
    scopeOf('$Declared', [...globals]),
    ...roles.map((role) => `namespace $${role} {\n${roleCode(valuesOf(role), program)}\n}`),
  ].join('\n')
}

/** Declares names as constants, and as the members of an interface. */
const scopeOf = (heading: string, types: readonly (readonly [string, string])[]): string =>
  types.map(([name, type]) => `declare const ${name}: ${type}\n`).join('') +
  `interface ${heading} { ${types.map(([name]) => `${name}: typeof ${name}`)} }`

function roleCode(values: readonly Value[], program: Program): string {
  const functions = values.map(({ name, span, origin, type: wanted, locals = {} }, index) => {
    const constants = Object.entries(locals).map(
      ([local, each]) => `const ${local} = (${codeOf(each, program)});`,
    )
    const type = name && program.isDeclared(name) ? `typeof ${name}` : wanted
    const code = (type && literalCode(origin, program)) || codeOf(origin, program)
    return `${mark(span)}function $${index}()${type ? `: ${type}` : ''} { ${constants.join('')}${mark(span)}return (${code}) }`
  })
  const privateTypes = [...byName(values)]
    .filter(([name]) => !program.isDeclared(name))
    .map(
      ([name, all]) =>
        [name, all.map((each) => `ReturnType<typeof $${values.indexOf(each)}>`).join(' | ')] as const,
    )
  return `${functions.join('')}
${scopeOf('$Visible extends $Declared', privateTypes)}
declare const vars: $Visible, hostvars: Record<string, $Visible>
export declare function $hostvars<Read extends keyof $Visible, Caller>(): [Read] extends [never] ? Caller : typeof hostvars`
}

/** Translates a name with a tag, such as `kube_<%= action %>`, to a template literal. Its type is then not just `string`. */
function literalCode(origin: Origin, program: Program): string | undefined {
  if (origin.kind !== 'yaml') return undefined
  const [, prefix, code] = /^([\w-]+)<%=([^%]+)%>$/.exec(textOf(origin.node) ?? '') ?? []
  return code && `\`${prefix}\${${expressionCode(code, origin.node.span, program)}}\``
}

function codeOf(origin: Origin, program: Program): string {
  switch (origin.kind) {
    case 'yaml':
      return yamlCode(origin.node, program)
    case 'condition':
      return expressionCode(String((origin.node as ScalarNode).value), origin.node.span, program)
    case 'item':
      return `(${yamlCode(origin.node, program)})[0]`
    case 'type':
      return `null as ${origin.type}`
    case 'template':
      return templateCode(
        origin.file.text,
        { file: origin.file, start: 0, end: origin.file.text.length },
        program,
      )
    case 'result': {
      const path = program.modules.get(origin.module)
      const type = path
        ? `RoleResult<typeof ${importOf(path)}, '${origin.module}'>`
        : `BuiltInResult<'${origin.module}'>`
      const result = `null as ${environment}.${type}`
      return origin.loop
        ? `$looped(${result}, ${codeOf({ kind: 'item', node: origin.loop }, program)})`
        : result
    }
  }
}

function yamlCode(node: Node, program: Program): string {
  if (node.kind === 'sequence') return `[${node.items.map((item) => yamlCode(item, program))}]`
  if (node.kind === 'mapping') {
    const fields = node.entries.map(({ key, keySpan, value }) => {
      const code = yamlCode(value, program)
      return `${mark(keySpan)}${JSON.stringify(key)}: ${value.kind === 'scalar' ? `$literal(${code})` : code}`
    })
    return `{ ${fields} }`
  }
  const isTemplate = typeof node.value === 'string' && node.value.includes('<%') && !node.mark
  return isTemplate ? templateCode(node.value, node.span, program) : JSON.stringify(node.value)
}

/** A text that is one tag has the type of its expression. */
function templateCode(text: string, span: Span, program: Program): string {
  const tags = findTags(text).tags.filter(({ kind }) => kind !== 'comment')
  const [first] = tags
  if (first?.kind === 'print' && text.slice(first.start, first.end) === text.trim())
    return expressionCode(first.code, span, program)
  const statements = tags.map(({ kind, code }) =>
    kind === 'print' ? `;(${expressionCode(code, span, program)});` : `${mark(locate(code, span))}${code}\n`,
  )
  return `$text(() => { ${statements.join('')} })`
}

function expressionCode(source: string, span: Span, program: Program): string {
  const expression = locate(source, span)
  try {
    return mark(expression) + program.instrument(translate(expression.source, program), expression)
  } catch (error) {
    throw new Error(`${placeOf(expression)}: ${(error as Error).message}`)
  }
}

/** Finds an expression in its YAML value. One that is folded or has escapes is reported at the start of the value. */
function locate(code: string, { file, start, end }: Span): Expression {
  const source = code.trim()
  return { source, file, start: start + Math.max(0, file.text.slice(start, end).indexOf(source)) }
}
