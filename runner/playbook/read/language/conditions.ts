import { compileExpression } from '../../../expression/index.js'
import { compileJinjaExpression } from '../../../expression/jinja/compile.js'
import type { Span } from '../../../source.js'
import { magicNames } from '../../../vars/magic.js'

export const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that'])

/**
 * Evidence for a language, strongest first. `code` is invalid in the other language, and `text` is a tag that Jinja would
 * treat as literal text. `style` is valid in both languages but typical of one. `syntax` is JavaScript that Jinja cannot
 * evaluate; in a file with Jinja code, it is a mistake. Ansible lacks the `names`, and could run all that follows `jinja template`.
 */
export const signs = [
  'javascript code',
  'jinja code',
  'javascript text',
  'jinja modules',
  'javascript syntax',
  'jinja style',
  'javascript names',
  'javascript-only template',
  'jinja template',
  'javascript template',
  'javascript style',
  'jinja habit',
] as const
export type Sign = (typeof signs)[number]

const javascriptCode = /===|!==|&&|\|\||=>|\?\.|\?\?|![\w(]|\.includes\(/

const patterns: readonly (readonly [RegExp, Sign])[] = [
  [/(?<![.\w])(?:is|and|or|not|True|False|None)\b|\|\s*[a-z_]/, 'jinja code'],
  [/\.(?:startswith|endswith|lower|upper|strip|splitlines)\(/, 'jinja code'],
  [/\.length\b/, 'javascript code'],
  // Jinja has no such names or methods, and cannot order text and a number.
  [/(?<![.\w])(?:null|undefined)\b|\.(?:[a-z]+[A-Z]\w*|trim|test|match|slice|at)\(/, 'javascript syntax'],
  [/\.std(?:out|err)\s*(?:[<>]=?|[-/])\s*\d|\d\s*[<>]=?\s*[\w.]+\.std(?:out|err)\s*$/, 'javascript syntax'],
  [/\sin\s|\bansible_\w+|\.find\('x'/, 'jinja style'],
  [/\bfacts[.[]|(?<![.\w])(?!(?:lookup|query|q|range|now|dict|undef)\()\w+\(/, 'javascript names'],
  [/\bvars\.|\.(?:skipped|unreachable)\b/, 'javascript style'],
  [/\.(?!(?:get|split|count|keys|values|items)\()\w+\(/, 'javascript style'],
  [/\bMAGIC\b/, 'jinja habit'],
]

const ignore = (): void => undefined

/** Compiles a condition as JavaScript. Returns undefined if it is not valid. */
export const asJavascript = (text: string, span: Span) => compileExpression(text, span, ignore)

/** Returns the evidence in a bare condition, ignoring the contents of string literals. */
export function signOfCondition(text: string, span: Span): Sign | undefined {
  const code = text
    .replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, (literal) => (literal.length > 2 ? "'x'" : "''"))
    // Both languages have these variables.
    .replace(/\b(?:ansible_\w+|group_names)\b/g, (name) => (magicNames.has(name) ? 'MAGIC' : name))
  if (javascriptCode.test(code)) return 'javascript code'
  // Ask the parsers, because the words of a regular expression or a template literal look like code.
  const isJinjaValid = compileJinjaExpression(text, span, ignore, { isCondition: true }) !== undefined
  if (!isJinjaValid && asJavascript(text, span)) return 'javascript syntax'
  return patterns.find(([pattern]) => pattern.test(code))?.[1]
}
