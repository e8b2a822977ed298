import { type Diagnostic, didYouMean, type Report } from '../../errors.js'
import type { SourceFile, Span } from '../../source.js'
import { booleanOf } from '../booleans.js'
import {
  type Compiled,
  EvaluationError,
  PartialValueError,
  type Scope,
  UndefinedValueError,
} from '../compiled.js'
import { seal } from '../data.js'
import { varsName } from '../javascript/names.js'
import { isJinja } from '../language.js'
import { type Locate, locator } from '../locate.js'
import type { JinjaPlugins } from '../plugins.js'
import { cacheIfReadsHostvars } from '../variable-cache.js'
import { type UnconditionalUses, unconditionalUses } from './certain.js'
import { contextOf } from './context.js'
import { hasDefault } from './defaults.js'
import { ansibleConstant, factNameOf, isPlainFact } from './facts.js'
import { findJinja } from './find.js'
import { type Delimiters, JinjaSyntaxError } from './parse/delimiters.js'
import type { Expression, Statement } from './parse/nodes.js'
import { hasFunction, missingFunction } from './run/call.js'
import { readCondition, readTemplate, type Template } from './run/template.js'
import { toText } from './values/text.js'
import { truth, UndefinedError, ValueError } from './values/values.js'

/**
 * Compiles a YAML string that contains Jinja. A single output value keeps its type; several are joined into a string.
 * @returns `undefined` after reporting a syntax error
 */
export function compileJinja(text: string, span: Span, report: Report): Compiled | undefined {
  return compile(text, span, report, () => readTemplate(text, { hasEscapes: false }))
}

/** Compiles a bare Jinja expression, such as a condition or the `var` argument of `debug`. */
export function compileJinjaExpression(
  text: string,
  span: Span,
  report: Report,
  { isCondition }: { readonly isCondition: boolean },
): Compiled | undefined {
  // Braces around a condition are deprecated in Ansible, but still common.
  const hasBraces = /^\s*\{[{%]/.test(text)
  const read = () => (hasBraces ? readTemplate(text) : readCondition(text))
  const compiled = cacheIfReadsHostvars(compile(text, span, report, read), text)
  if (!compiled || !isCondition) return compiled
  const { evaluate } = compiled
  const isTruthy = hasBraces ? (value: unknown) => truthOfTemplate(value, span) : truth
  return Object.assign(compiled, { evaluate: (scope: Scope) => isTruthy(evaluate(scope)) })
}

/** Ansible re-evaluates a templated condition's text as an expression. tsplay never does, as it may come from a host. */
function truthOfTemplate(value: unknown, span: Span): boolean {
  if (Array.isArray(value) && value.some((item) => typeof item === 'string' || item === false))
    return value.every((item) => truthOfTemplate(item, span))
  if (typeof value !== 'string' || value.trim() === '') return typeof value !== 'string' && truth(value)
  const flag = booleanOf(value.trim())
  if (flag !== undefined) return flag
  throw new EvaluationError(
    'this condition gives text, which is never evaluated as a condition',
    span,
    "write the condition without {{ }}: name == 'x'",
  )
}

/** Compiles a template file. Line endings are normalized to `\n`, as in Jinja. */
export function compileJinjaFile(
  file: SourceFile,
  report: Report,
  syntax: Partial<Delimiters> = {},
): Compiled | undefined {
  const { text } = file
  const compiled = compile(text, { file, start: 0, end: text.length }, report, () =>
    readTemplate(text.replace(/\r\n?/g, '\n'), syntax),
  )
  if (!compiled) return undefined
  const { evaluate } = compiled
  return cacheIfReadsHostvars(
    Object.assign(compiled, { evaluate: (scope: Scope) => toText(evaluate(scope) ?? '') }),
    text,
  )
}

/** The message for a stack overflow that occurs before an explicit depth limit is reached. */
const tooDeepMessage = 'this is nested too deeply'

function compile(
  text: string,
  span: Span,
  report: Report,
  read: () => Template<readonly Statement[] | Expression>,
): Compiled | undefined {
  const locate = locator(text, span)
  const fail = (message: string, at: number): undefined =>
    report({ code: 'template', message, span: locate(at, at + 1) }) as undefined
  try {
    const template = read()
    // In a playbook, another task may guard this one with `is defined`, so no name is known to be required.
    const names = isJinja(span.file) ? noNames : unconditionalUses(template.tree).names
    const place = (name: string): Span | undefined => {
      const at = names.get(name)
      return at === undefined ? undefined : locate(at, at + name.length)
    }
    const evaluate = (scope: Scope): unknown => {
      try {
        return seal(template.render(contextOf(scope, span.file)))
      } catch (error) {
        const at = error instanceof ValueError ? error.at : undefined
        const piece = at === undefined ? findJinja(text) : { start: at, end: at + 1 }
        const problem = toUserError(error, scope, piece ? locate(piece.start, piece.end) : span, place)
        const partial = error instanceof UndefinedError ? error.partial : undefined
        throw partial?.tree === template.tree
          ? new PartialValueError(problem as EvaluationError, partial.value)
          : problem
      }
    }
    const problems: Compiled['problems'] = (plugins) =>
      missingFunctions(unconditionalUses(template.tree).functions, locate, plugins)
    return { names: variableNames(names.keys()), span, place, problems, evaluate }
  } catch (error) {
    if (error instanceof RangeError) return fail(tooDeepMessage, 0)
    if (!(error instanceof JinjaSyntaxError)) throw error
    return fail(error.message, Math.max(0, error.at))
  }
}

const noNames: UnconditionalUses['names'] = new Map()

/** Returns an error for each filter or test that neither tsplay nor the user's Ansible provides. */
function missingFunctions(
  functions: UnconditionalUses['functions'],
  locate: Locate,
  plugins: JinjaPlugins | undefined,
): Diagnostic[] {
  return [...functions].flatMap(([use, at]) => {
    const [kind, name] = use.split(' ') as ['filter' | 'test', string]
    if (hasFunction(kind, name, plugins)) return []
    const { message, hint } = missingFunction(kind, name, plugins)
    return [{ code: 'template', message, span: locate(at, at + name.length), hint }]
  })
}

/** Whether Ansible always defines this name, either in template files or everywhere. */
const isProvided = (name: string): boolean =>
  name === varsName ||
  hasDefault(name) ||
  name === 'ansible_playbook_python' ||
  /^template_(?:host|path|fullpath|destpath|uid|mtime|run_date)$/.test(name) ||
  ansibleConstant(name) !== undefined

/** Returns the tsplay variables behind Ansible's names, such as `facts` for a fact name. */
function variableNames(names: Iterable<string>): Set<string> {
  const variables = [...names].filter((name) => !isProvided(name))
  return new Set(variables.map((name) => tsplayName(name)))
}

function tsplayName(name: string): string {
  if (name === 'ansible_connection') return 'inventory_hostname'
  return name === 'ansible_facts' || isPlainFact(name) || factNameOf(name) ? 'facts' : name
}

/** Returns the error that explains why facts are unavailable, if they are. */
function missingFacts(scope: Scope): EvaluationError | undefined {
  try {
    scope.lookup('facts')
    return undefined
  } catch (error) {
    return error instanceof EvaluationError ? error : undefined
  }
}

/** Converts an interpreter error to a user-facing error with a location and a hint. Other errors pass through. */
function toUserError(
  error: unknown,
  scope: Scope,
  span: Span,
  spanOf: (name: string) => Span | undefined,
): unknown {
  if (error instanceof UndefinedError) {
    if (error.undefinedValue.cause) return error.undefinedValue.cause
    const { name, isVariable } = error.undefinedValue
    const cause = /^ansible_/.test(name) ? missingFacts(scope) : undefined
    if (cause) return new UndefinedValueError(`${error.message}: ${cause.message}`, span, cause.hint)
    const suggestion = isVariable ? didYouMean(name, scope.names()) : undefined
    const hint = suggestion
      ? `did you mean ${suggestion}?`
      : `if it may be absent, write ${name} | default(…)`
    return new UndefinedValueError(error.message, (isVariable && spanOf(name)) || span, hint)
  }
  if (error instanceof ValueError) return new EvaluationError(error.message, span, error.hint)
  // Stack overflow, typically from a recursive macro.
  if (error instanceof RangeError) return new EvaluationError(tooDeepMessage, span)
  if (error instanceof EvaluationError && !error.span)
    return new EvaluationError(error.message, span, error.hint)
  return error
}
