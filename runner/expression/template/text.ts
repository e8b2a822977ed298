import type { Report } from '../../errors.js'
import type { Span } from '../../source.js'
import { type Compiled, constant, EvaluationError } from '../compiled.js'
import { compileAt } from '../javascript/compile.js'
import { compileJinja } from '../jinja/compile.js'
import { findJinja } from '../jinja/find.js'
import { isJinja, markedLanguage } from '../language.js'
import { type Locate, locator } from '../locate.js'
import { compileOutputTags, plainOutputTags } from './output-tags.js'
import { compileTags, type TemplateText } from './render.js'
import { findTags } from './tags.js'

export interface TextOptions {
  /**
   * How to treat `{{ … }}`. `error` (playbooks and roles) rejects it and suggests the JavaScript equivalent. `inventory`
   * (inventories and variable files) evaluates it. `text` keeps it literal, and `data` keeps `<% … %>` literal as well.
   */
  readonly jinja?: 'error' | 'inventory' | 'text' | 'data' | undefined
}

/**
 * Compiles a string from a YAML file. A string without tags is a constant. A string that is exactly one `<%= … %>` keeps
 * the type of the value. Any other string renders to text.
 * @returns `undefined` after reporting all errors, if there are any
 */
export function compileText(
  text: string,
  span: Span,
  report: Report,
  options: TextOptions = {},
): Compiled | undefined {
  const isMarked =
    options.jinja === 'inventory' && text.includes('%') && markedLanguage(span.file) === 'jinja'
  if (isJinja(span.file) || isMarked)
    return findJinja(text.replaceAll('<%', '')) ? compileJinja(text, span, report) : constant(text, span)
  const hasJinja = options.jinja !== 'text' && findJinja(text) !== undefined
  if (hasJinja && options.jinja === 'inventory') return compileJinja(text, span, report)
  if (hasJinja) return refuseJinja(text, span, report)
  if (!text.includes('<%') && !text.includes('%>')) return constant(text, span)
  const locate = locator(text, span)
  const outputTags = plainOutputTags(text)
  if (!outputTags) return compileWithEjs({ text, span, locate }, report)
  const [tag] = outputTags
  return tag!.start === 0 && tag!.end === text.length
    ? compileSingle(tag!, span, locate, report)
    : compileOutputTags(text, outputTags, span, locate, report)
}

/** Compiles a string whose tags need EJS. A single output tag such as `<%= x -%>` still keeps the type of its value. */
function compileWithEjs(template: TemplateText, report: Report): Compiled | undefined {
  const { text, span, locate } = template
  const { tags, problems } = findTags(text)
  const [tag] = tags
  const single = problems.length === 0 && tag?.kind === 'print' && tag.start === 0 && tag.end === text.length
  return single ? compileSingle(tag, span, locate, report) : compileTags(template, report)
}

function compileSingle(
  tag: { readonly code: string; readonly codeStart: number },
  span: Span,
  locate: Locate,
  report: Report,
): Compiled | undefined {
  const code = tag.code.replace(/;\s*$/, '')
  const locateInCode: Locate = (start, end) => locate(tag.codeStart + start, tag.codeStart + end)
  const compiled = compileAt(code, span, locateInCode, report)
  return compiled && requireDefined(compiled, code.trim(), span)
}

/** Makes an `undefined` result an error, because it usually comes from a misspelled member. */
function requireDefined(compiled: Compiled, code: string, span: Span): Compiled {
  const { evaluate } = compiled
  const evaluateDefined: Compiled['evaluate'] = (scope) => {
    const value = evaluate(scope)
    if (value !== undefined) return value
    throw new EvaluationError(`${code} is undefined`, span, `give a default: <%= ${code} ?? … %>`)
  }
  return Object.assign(compiled, { evaluate: evaluateDefined })
}

function refuseJinja(text: string, span: Span, report: Report): undefined {
  const found = findJinja(text)
  const jinjaSpan = found && locator(text, span)(found.start, found.end)
  const translated = found?.translation ?? 'JavaScript between <%= and %>'
  report({
    code: 'template',
    message: 'this playbook or role mixes two languages: {{ … }} is Jinja, other parts are JavaScript',
    span: jinjaSpan,
    hint: `write: ${translated}   (literal braces: <%= '{{' %>). If it is all Jinja, add the line '# tsplay: jinja'`,
  })
}
