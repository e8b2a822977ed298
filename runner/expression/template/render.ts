import { type AnyNode, parse } from 'acorn'
import type { Report } from '../../errors.js'
import type { Span } from '../../source.js'
import { sumBy } from '../../sum.js'
import type { Compiled, Scope } from '../compiled.js'
import { type Analysis, analyse } from '../javascript/analyse.js'
import { syntaxError, variableNames } from '../javascript/compile.js'
import { allowedGlobals, forbiddenGlobalMessage, templateNames } from '../javascript/names.js'
import { explainError, lazyCode, resolveName } from '../javascript/run.js'
import type { Locate } from '../locate.js'
import type { IncludeFile } from './include.js'
import { printable } from './printable.js'
import { findTags, type Generated, generate, type Tag } from './tags.js'

/** The source text of a template and its location. */
export interface TemplateText {
  readonly text: string
  readonly span: Span
  readonly locate: Locate
  /** Resolves `include()` calls. Absent where includes are not allowed. */
  readonly include?: IncludeFile | undefined
}

/**
 * Compiles a text with `<% %>` tags. Errors are reported with their locations.
 * @returns `undefined` if the text has errors
 */
export function compileTags(template: TemplateText, report: Report): Compiled | undefined {
  const { text, locate } = template
  const { tags, problems } = findTags(text)
  let failed = false
  const fail = (message: string, start: number, end: number, hint?: string) => {
    failed = true
    report({ code: 'template', message, span: locate(start, end), hint })
  }
  for (const { message, start, end, hint } of problems) fail(message, start, end, hint)
  if (failed) return undefined
  const generated = generate(text, tags)
  const tree = parseGenerated(generated, text, fail)
  if (!tree) return undefined
  const analysis = analyse(tree, { isOwnAssignment: isLineAssignment, reserved: templateNames })
  const at = (offset: number) => generated.toTemplate(offset)
  for (const { message, start, end, hint } of analysis.findings) fail(message, at(start), at(end), hint)
  for (const [name, node] of analysis.free) {
    const message = forbiddenGlobalMessage(name)
    if (message) fail(message, at(node.start), at(node.start) + name.length)
  }
  const included = checkIncludes(tree, template, (message, node, hint) =>
    fail(message, at(node.start), at(node.end), hint),
  )
  return failed ? undefined : fromSource(template, tags, generated, analysis, included)
}

type Fail = (message: string, start: number, end: number, hint?: string) => void

function parseGenerated(generated: Generated, text: string, fail: Fail): AnyNode | undefined {
  try {
    const options = { ecmaVersion: 2022, sourceType: 'module', allowReturnOutsideFunction: false } as const
    return parse(generated.source, options) as AnyNode
  } catch (error) {
    const { message, at } = syntaxError(error)
    const isEnd = at >= generated.source.trimEnd().length
    const start = isEnd ? Math.max(0, text.trimEnd().length - 1) : generated.toTemplate(at)
    fail(message, start, start + 1, isEnd ? 'a block that a tag opens is not closed: <% } %>' : undefined)
    return undefined
  }
}

/** Matches `__line = 7`, which the generated code uses to track the current line. */
function isLineAssignment(node: AnyNode): boolean {
  if (node.type !== 'AssignmentExpression' || node.left.type !== 'Identifier') return false
  return node.left.name === '__line' && node.right.type === 'Literal'
}

/** The included templates by name, and the variables that they read but do not receive as arguments. */
interface Included {
  readonly templates: Map<string, Compiled>
  readonly names: Set<string>
  /** Returns the location of a name in the included template that reads it. */
  place(name: string): Span | undefined
}

function checkIncludes(
  root: AnyNode,
  template: TemplateText,
  fail: (message: string, node: AnyNode, hint?: string) => void,
): Included {
  const templates = new Map<string, Compiled>()
  const place = (name: string): Span | undefined =>
    [...templates.values()].find((each) => each.names.has(name))?.place?.(name)
  const included: Included = { templates, names: new Set(), place }
  for (const call of includeCalls(root)) {
    const [path, extra] = call.arguments
    if (!template.include) fail('include works in template files only', call)
    else if (path?.type !== 'Literal' || typeof path.value !== 'string')
      fail('include needs the name of a template as plain text', call, "include('name.ejs', { … })")
    else {
      const result = template.include(path.value)
      if ('problem' in result) fail(result.problem, path, result.hint)
      else addIncluded(included, path.value, result.compiled, extra)
    }
  }
  return included
}

function addIncluded(included: Included, path: string, compiled: Compiled, extra: AnyNode | undefined): void {
  const properties = extra?.type === 'ObjectExpression' ? extra.properties : []
  const given = new Set(
    properties.flatMap((each) =>
      each.type === 'Property' && each.key.type === 'Identifier' ? [each.key.name] : [],
    ),
  )
  included.templates.set(path, compiled)
  for (const name of compiled.names) if (!given.has(name)) included.names.add(name)
}

type CallNode = AnyNode & { type: 'CallExpression' }

function includeCalls(node: AnyNode): CallNode[] {
  const directCalls =
    node.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.name === 'include'
  const inner = Object.values(node).flatMap((value: unknown) =>
    (Array.isArray(value) ? value : [value]).flatMap((item) =>
      item !== null && typeof item === 'object' && 'type' in item ? includeCalls(item as AnyNode) : [],
    ),
  )
  return directCalls ? [node as CallNode, ...inner] : inner
}

const head = 'let __output="",__line=1;const __append=s=>{__output+=s};try{'
const tail = '\nreturn __output}catch(__error){throw __fail(__error,__line)}'

function fromSource(
  template: TemplateText,
  tags: readonly Tag[],
  { source }: Generated,
  { free }: Analysis,
  included: Included,
): Compiled {
  const { span, text } = template
  const params = [...free.keys()].filter((name) => !templateNames.has(name) && !allowedGlobals.has(name))
  const code = lazyCode(head + source + tail, ['__fail', 'escapeFn', 'include', ...params], span.file.path)
  const names = new Set([...variableNames(params), ...included.names])
  const place = (name: string) => (free.has(name) ? nameSpan(template, tags, name) : included.place(name))
  const evaluate = (scope: Scope): unknown => {
    const fail = (error: unknown, line: number) => {
      const errorSpan = lineSpan(template, tags, line)
      return explainError(error, errorSpan.code, errorSpan.span)
    }
    const include = (path: string, extra?: Readonly<Record<string, unknown>>) =>
      included.templates.get(path)!.evaluate(extra ? overlay(scope, extra) : scope)
    const values = params.map((name) => resolveName(name, scope, place))
    return code(scope)(fail, printable, include, ...values)
  }
  return text === ''
    ? { names, span, constant: { value: '' }, evaluate: () => '' }
    : { names, span, place, evaluate }
}

/** Locates a name by searching the code of the tags. The first match is precise enough for an error message. */
function nameSpan({ locate, span }: TemplateText, tags: readonly Tag[], name: string): Span {
  const pattern = new RegExp(`(?<![\\w$.])${name.replaceAll('$', '\\$')}(?![\\w$])`)
  for (const { code, codeStart } of tags) {
    const index = code.search(pattern)
    if (index >= 0) return locate(codeStart + index, codeStart + index + name.length)
  }
  return span
}

/** Locates a runtime error: the tag on that line if there is exactly one, otherwise the whole line. */
function lineSpan(
  { text, locate }: TemplateText,
  tags: readonly Tag[],
  line: number,
): { span: Span; code: string } {
  const lines = text.split('\n')
  const start = sumBy(lines.slice(0, line - 1), (each) => each.length + 1)
  const end = start + (lines[line - 1]?.length ?? 0)
  const lineTags = tags.filter((tag) => tag.start >= start && tag.start <= end && tag.kind !== 'comment')
  const [tag] = lineTags
  if (tag && lineTags.length === 1) return { span: locate(tag.start, tag.end), code: tag.code }
  const lineText = lines[line - 1] ?? ''
  const indent = lineText.length - lineText.trimStart().length
  return { span: locate(start + indent, end), code: lineText }
}

function overlay(scope: Scope, extra: Readonly<Record<string, unknown>>): Scope {
  return {
    effects: scope.effects,
    functions: scope.functions,
    lookup: (name) => (Object.hasOwn(extra, name) ? { value: extra[name] } : scope.lookup(name)),
    names: () => new Set([...Object.keys(extra), ...scope.names()]),
  }
}
