import { type Compiled, EvaluationError, namesOf, type Scope } from '../../expression/compiled.js'
import { isMapping, typeName } from '../../expression/jinja/values/values.js'
import { omit } from '../../expression/omit.js'
import type { Node } from '../../syntax/node.js'
import type { FoundModule } from './action-names.js'
import { isTemplate } from './structure.js'

/** The placeholder in `argumentNames` for names that are only known at run time. */
export const computedName = '{{ arguments }}'

/** Whether a single template produces all arguments, as in `file: "{{ usual | combine(item) }}"`. */
export const isComputed = (node: Node): boolean =>
  node.kind === 'scalar' &&
  isTemplate(node) &&
  /^(?:\{[{%]|<%).*(?:[}%]\}|%>)$/s.test(String(node.value).trim())

/** Merges argument mappings at run time, with later ones winning. Their values are never evaluated as templates. */
export function mergeArguments(sources: readonly Compiled[]): Compiled {
  return {
    names: namesOf(sources),
    span: sources.at(-1)?.span,
    evaluate: (scope) =>
      Object.fromEntries(sources.flatMap((source) => Object.entries(source.evaluate(scope) as object))),
  }
}

/** Wraps an expression that evaluates to a module's arguments, and resolves argument aliases. */
export function computedArguments(found: FoundModule, value: Compiled): Compiled {
  const { module } = found
  const aliases = new Map(Object.entries(('aliases' in module && module.aliases) || {}))
  const codeArguments =
    found.kind === 'control' ? [...(found.module.conditions ?? []), ...(found.module.expressions ?? [])] : []
  const evaluate = (scope: Scope): unknown => {
    const given = value.evaluate(scope)
    if (given === omit) return {}
    if (!isMapping(given))
      throw new EvaluationError(
        `the arguments of '${module.name}' must be a mapping, not ${typeName(given)}`,
        value.span,
      )
    const args = new Map<string, unknown>()
    for (const [key, each] of Object.entries(given)) {
      const name = aliases.get(key) ?? key
      if (each === omit) continue
      if (codeArguments.includes(name))
        throw new EvaluationError(
          `the argument '${name}' is code and cannot be computed`,
          value.span,
          'write it in the task',
        )
      if (args.has(name))
        throw new EvaluationError(`'${name}' is given twice, by an alias: use only one of them`, value.span)
      args.set(name, each)
    }
    return Object.fromEntries(args)
  }
  return { names: value.names, span: value.span, place: value.place, evaluate }
}
