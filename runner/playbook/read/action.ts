import type { Diagnostic } from '../../errors.js'
import { EvaluationError } from '../../expression/compiled.js'
import { type Compiled, compileJinja, constant, namesOf, omit, type Scope } from '../../expression/index.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { isPythonModule } from '../../python/modules.js'
import type { MappingEntry, MappingNode, Node } from '../../syntax/node.js'
import { entryOf, isNull } from '../../syntax/read.js'
import { foreignVariableProblem } from '../../vars/variables.js'
import { dialectOf } from '../dialect.js'
import type { Action, ModuleDefaults } from '../plays.js'
import { argumentNames, checkArguments } from './action-arguments.js'
import type { FoundModule } from './action-names.js'
import { computedArguments, computedName, isComputed, mergeArguments } from './computed-arguments.js'
import { type Reader, readConditions, readExpression, readValue, recordErrors } from './context.js'
import { argumentWords, freeFormArguments } from './free-form.js'

/**
 * Parses a task's module arguments and validates those that are known. It always returns an action: if the arguments are
 * unreadable, the action fails at run time. A caller can therefore downgrade errors to warnings without losing the task.
 */
export function readAction(
  found: FoundModule,
  entry: MappingEntry,
  task: MappingNode,
  defaults: ModuleDefaults,
  outer: Reader,
): Action {
  const { reader, errors } = recordErrors(outer)
  // The argument sources, lowest precedence first. Each is a list of entries or an expression.
  const sources = [
    ...(isPythonModule(found.module) ? found.module.python.groups : []).map(
      (group) => defaults.get(`group/${group}`) ?? [],
    ),
    defaults.get(found.module.name) ?? [],
    extraArguments(task, reader),
    entryArguments(found, entry, reader),
  ].map((source) =>
    'kind' in source
      ? computedArguments(found, readValue(source, reader))
      : resolveAliases(found, source, reader),
  )
  const computed = sources.filter((source) => 'evaluate' in source)
  const args = sources.reduceRight<MappingEntry[]>(
    (all, source) => ('evaluate' in source ? all : mergeEntries(all, source)),
    [],
  )
  const control = found.kind === 'control' ? found.module : undefined
  const conditions: Record<string, readonly Compiled[]> = {}
  const values: [string, Compiled][] = []
  for (const { key, keySpan, value } of args) {
    const hint =
      found.module.name === 'set_fact' && !dialectOf(keySpan).hasJinjaSyntax && foreignVariableProblem(key)
    if (hint)
      outer.report({
        code: 'structure',
        message: `'${key}' is not a valid variable name`,
        span: keySpan,
        hint,
      })
    if (control?.conditions?.includes(key)) conditions[key] = readConditions(value, reader)
    else if (control?.expressions?.includes(key)) {
      const compiled = readExpression(value, reader)
      if (compiled)
        values.push([
          key,
          dialectOf(entry.keySpan).printsUndefinedVariables ? withErrorAsValue(compiled) : compiled,
        ])
    } else values.push([key, readValue(value, reader)])
  }
  for (const name of control?.conditions ?? [])
    if (!args.some(({ key }) => key === name))
      reader.report({
        code: 'bad-argument',
        message: `'${control?.name}' needs the argument '${name}'`,
        span: entry.keySpan,
      })
  // These errors need not be recorded, because the schema validates the arguments again when the task runs.
  checkArguments(found, entry, args, computed.length + errors.length > 0 ? undefined : values, outer)
  const written = (entries: readonly MappingEntry[]): Compiled =>
    combine(
      values.filter(([name]) => entries.some(({ key }) => key === name)),
      entry,
      reader,
    )
  const compiledArgs =
    computed.length === 0
      ? combine(values, entry, reader)
      : mergeArguments(sources.map((source) => ('evaluate' in source ? source : written(source))))
  const compiled = errors[0] ? failingValue(errors[0]) : compiledArgs
  const argumentNames = [...args.map((arg) => arg.key), ...computed.map(() => computedName)]
  const parts = [...values.map(([, value]) => value), ...computed]
  return found.kind === 'control'
    ? { kind: 'control', module: found.module, args: compiled, argumentNames, parts, conditions }
    : { kind: 'module', module: found.module, args: compiled, argumentNames, parts }
}

/** Returns the error message as the value if evaluation fails, as Ansible does for expressions that it only prints. */
function withErrorAsValue(compiled: Compiled): Compiled {
  if (compiled.constant) return compiled
  const evaluate = (scope: Scope): unknown => {
    try {
      return compiled.evaluate(scope)
    } catch (error) {
      if (error instanceof EvaluationError) return `<< ${error.message} >>`
      throw error
    }
  }
  return { ...compiled, evaluate }
}

const failingValue = ({ message, span, hint }: Diagnostic): Compiled => ({
  names: new Set(),
  span,
  evaluate() {
    throw new EvaluationError(message, span, hint)
  },
})

/** Parses the `args` keyword. */
function extraArguments(task: MappingNode, reader: Reader): readonly MappingEntry[] | Node {
  const extra = entryOf(task, 'args')?.value
  if (!extra || isNull(extra)) return []
  if (extra.kind === 'mapping') return extra.entries
  if (isComputed(extra)) return extra
  reader.report({ code: 'structure', message: "'args' must be a mapping", span: extra.span })
  return []
}

/** Merges two argument lists. Entries in `primary` take precedence. */
function mergeEntries(primary: readonly MappingEntry[], extra: readonly MappingEntry[]): MappingEntry[] {
  return [...primary, ...extra.filter(({ key }) => !primary.some((each) => each.key === key))]
}

function entryArguments(
  found: FoundModule,
  { value, keySpan }: MappingEntry,
  reader: Reader,
): readonly MappingEntry[] | Node {
  if (value.kind === 'mapping') return value.entries
  if (value.kind === 'scalar' && value.value === null) return []
  const { freeForm } = found.module
  const words = freeForm !== 'cmd' && value.kind === 'scalar' ? argumentWords(value) : undefined
  // Accept the key=value form, as in `include_vars: file=a.yml name=a`.
  if (words && (!freeForm || words.every(({ key }) => argumentNames(found)?.has(key)))) return words
  if (freeForm === 'cmd' && value.kind === 'scalar')
    return freeFormArguments(freeForm, value, found.module.name !== 'command')
  if (freeForm) return [{ key: freeForm, keySpan, value }]
  if (isComputed(value)) return value
  reader.report({
    code: 'bad-argument',
    message: `the arguments of '${found.module.name}' must be a mapping`,
    span: value.span,
    hint: `write ${found.module.name}: { ${[...(argumentNames(found) ?? [])].slice(0, 2).join(': …, ')}: … }`,
  })
  return []
}

function resolveAliases(
  { module }: FoundModule,
  args: readonly MappingEntry[],
  reader: Reader,
): readonly MappingEntry[] {
  const aliases: AnyModule['aliases'] = 'aliases' in module ? module.aliases : undefined
  if (!aliases) return args
  const nameOf = (key: string) => (Object.hasOwn(aliases, key) ? aliases[key]! : key)
  return args.flatMap((arg, at) => {
    const name = nameOf(arg.key)
    const first = args.find(({ key }) => nameOf(key) === name)!
    if (first === arg || first.key === arg.key) return [name === arg.key ? arg : { ...arg, key: name }]
    reader.report({
      code: 'bad-argument',
      message: `'${arg.key}' is an alias of '${first.key}': use only one of them`,
      span: args[at]!.keySpan,
    })
    return []
  })
}

/** In Jinja files, the name of a `set_fact` variable can be a template. */
const isTemplate = (key: string): boolean => key.includes('{{')

function combine(values: readonly [string, Compiled][], entry: MappingEntry, reader: Reader): Compiled {
  const keys = new Map(
    values.flatMap(([key]) => {
      const compiled = isTemplate(key) ? compileJinja(key, entry.keySpan, reader.report) : undefined
      return compiled ? [[key, compiled] as const] : []
    }),
  )
  const keyIn = (key: string, scope: Scope): string =>
    keys.has(key) ? String(keys.get(key)!.evaluate(scope)) : key
  const allConstant = keys.size === 0 && values.every(([, value]) => value.constant)
  if (allConstant)
    return constant(
      Object.freeze(
        Object.fromEntries(values.map(([key, { constant }]) => [key, constant!.exact ?? constant!.value])),
      ),
      entry.keySpan,
    )
  return {
    names: namesOf(values.map(([, value]) => value)),
    span: entry.keySpan,
    evaluate: (scope) =>
      Object.fromEntries(
        values
          .map(([key, value]) => [keyIn(key, scope), value.evaluate(scope)])
          .filter(([, value]) => value !== omit),
      ),
  }
}
