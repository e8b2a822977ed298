import { type Expression, parseExpressionAt } from 'acorn'
import type { Report } from '../../errors.js'
import type { Span } from '../../source.js'
import { reportingMemo } from '../../syntax/memo.js'
import type { Compiled, Scope } from '../compiled.js'
import { seal } from '../data.js'
import { helperNames } from '../helpers.js'
import { type Locate, locator } from '../locate.js'
import { cacheIfReadsHostvars } from '../variable-cache.js'
import { analyse } from './analyse.js'
import { allowedGlobals, forbiddenGlobalMessage, varsName } from './names.js'
import { explainError, lazyCode, resolveName } from './run.js'

/**
 * Compiles a bare JavaScript expression, such as the value of `when:`. Errors are reported with their locations.
 * @returns `undefined` if the expression has errors
 */
export function compileExpression(text: string, span: Span, report: Report): Compiled | undefined {
  return compileCached(span, report, (each) =>
    cacheIfReadsHostvars(compileAt(text, span, locator(text, span), each), text),
  )
}

const compileCached = reportingMemo<Span, Compiled | undefined>((span) => span.file)

/** Compiles an expression with a custom mapping from offsets to locations, as needed inside a template tag. */
export function compileAt(text: string, span: Span, locate: Locate, report: Report): Compiled | undefined {
  const known = codeCache.get(text) ?? readCode(text, span, locate, report)
  if (!known) return undefined
  codeCache.set(text, known)
  return fromCode(known, text, span, locate)
}

/** The location-independent part of a compiled expression, shared by all expressions with the same text. */
interface Code {
  /** The offset of the first use of each free name. */
  readonly starts: ReadonlyMap<string, number>
  /** Whether the whole expression is a single identifier. */
  readonly bare: boolean
  /** The free names, excluding JavaScript globals. */
  readonly params: readonly string[]
  readonly names: ReadonlySet<string>
  readonly run: ReturnType<typeof lazyCode>
}

/** Cache of valid expressions by source text. Playbooks repeat the same few expressions many times. */
const codeCache = new Map<string, Code>()

function readCode(text: string, span: Span, locate: Locate, report: Report): Code | undefined {
  const tree = parse(text, locate, report)
  if (!tree) return undefined
  const { free, findings } = analyse(tree)
  const starts = new Map([...free].map(([name, { start }]) => [name, start]))
  const problems = [...findings]
  for (const [name, start] of starts) {
    const message = name === 'include' ? 'include works in template files only' : forbiddenGlobalMessage(name)
    if (message) problems.push({ message, start, end: start + name.length })
  }
  for (const { message, hint, start, end } of problems)
    report({ code: 'expression', message, span: locate(start, end), hint })
  if (problems.length > 0) return undefined
  const params = paramsOf([...starts.keys()])
  return {
    starts,
    bare: tree.type === 'Identifier',
    params,
    names: variableNames(params),
    run: lazyCode(`return (${text}\n)`, params, span.file.path),
  }
}

function paramsOf(free: readonly string[]): string[] {
  return free.filter((name) => !allowedGlobals.has(name))
}

/** Returns the free names that must be defined as variables or role functions. */
export function variableNames(free: Iterable<string>): Set<string> {
  return new Set([...free].filter((name) => !isProvided(name)))
}

function isProvided(name: string): boolean {
  return name === varsName || allowedGlobals.has(name) || helperNames.has(name)
}

function fromCode({ starts, bare, params, names, run }: Code, text: string, span: Span, locate: Locate) {
  const place = (name: string): Span | undefined => {
    const start = starts.get(name)
    return start === undefined ? undefined : locate(start, start + name.length)
  }
  const isVariable = bare && names.size === 1
  const evaluate = (scope: Scope): unknown => {
    const direct = isVariable ? scope.lookup(params[0]!) : undefined
    if (direct) return seal(direct.value)
    const values: unknown[] = []
    for (const name of params) values.push(resolveName(name, scope, place))
    try {
      return seal(run(scope)(...values))
    } catch (error) {
      throw explainError(error, text, span)
    }
  }
  return { names, span, place, evaluate }
}

function parse(text: string, locate: Locate, report: Report): Expression | undefined {
  const fail = (message: string, start: number, hint?: string): undefined => {
    report({ code: 'expression', message, span: locate(start, start + 1), hint })
  }
  if (text.trim() === '') return fail('an expression is missing', 0)
  try {
    const tree = parseExpressionAt(text, 0, { ecmaVersion: 2022, sourceType: 'module', preserveParens: true })
    const rest = text.slice(tree.end)
    const trailing = /^(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)*/.exec(rest)![0].length
    if (trailing < rest.length)
      return fail('the expression ends before this', tree.end + trailing, jinjaSyntaxHint(text))
    if (tree.type === 'SequenceExpression')
      return fail(
        'expected one expression, not several separated by commas',
        tree.expressions[0]!.end,
        'for “and”, write &&',
      )
    return tree
  } catch (error) {
    const { message, at } = syntaxError(error)
    return fail(
      message,
      Math.min(at, Math.max(0, text.length - 1)),
      jinjaSyntaxHint(text) ?? reservedHint(text),
    )
  }
}

/** Extracts the offset and the message of an acorn error, without acorn's line and column suffix. */
export function syntaxError(error: unknown): { message: string; at: number } {
  if (!(error instanceof SyntaxError) || !('pos' in error)) throw error
  return { message: error.message.replace(/ \(\d+:\d+\)$/, ''), at: error.pos as number }
}

const jinjaSyntaxHints: readonly [RegExp, string][] = [
  [/\bis not defined\b/, 'write: vars.NAME === undefined'],
  [/\bis defined\b/, 'write: vars.NAME !== undefined'],
  [/\bnot in\b/, 'write: !list.includes(x)'],
  [/\|\s*default\b/, 'write: vars.NAME ?? default'],
  [/\band\b/, '“and” is && in JavaScript'],
  [/\bor\b/, '“or” is || in JavaScript'],
  [/\bnot\b/, '“not” is ! in JavaScript'],
]

/** Suggests the JavaScript equivalent of Jinja syntax found in the text. */
function jinjaSyntaxHint(text: string): string | undefined {
  return jinjaSyntaxHints.find(([pattern]) => pattern.test(text))?.[1]
}

/** Reserved words that are unlikely to start an expression. Variables with these names are accessed through `vars`. */
const reserved =
  /(?<![.\w$])(?:case|class|const|default|enum|export|for|if|import|interface|let|package|private|protected|public|return|static|switch|var|while|with)(?![\w$])/

/** Returns a hint for a reserved word. An inventory can define a variable with such a name. */
function reservedHint(text: string): string | undefined {
  const word = reserved.exec(text)?.[0]
  return word && `${word} is reserved in JavaScript: for a variable of this name, write vars.${word}`
}
