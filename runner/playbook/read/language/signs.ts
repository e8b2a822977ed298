import { compileExpression } from '../../../expression/index.js'
import { compileJinja, compileJinjaExpression } from '../../../expression/jinja/compile.js'
import { factNameOf } from '../../../expression/jinja/facts.js'
import { findJinja } from '../../../expression/jinja/find.js'
import type { Span } from '../../../source.js'
import type { Node } from '../../../syntax/node.js'

/** What a place in a file shows of its language. */
export type Sign =
  /** Valid `{{ }}`, or a condition that only Jinja has. */
  | 'jinja'
  /** A condition with JavaScript's operators, or `<%` in a condition or a path. In Jinja, neither can be meant as text. */
  | 'javascript code'
  /** `<%` in any other value. */
  | 'javascript text'
  /** A condition with a name or a method that only JavaScript has. */
  | 'javascript name'
  /** The source of a file is `*.ejs`. */
  | 'ejs'
  /** A condition with `vars.NAME`, or a method that Python has too. It suggests JavaScript, but never chooses it. */
  | 'javascript style'
  /** `ansible.builtin.`, the operator `in`, or a fact's name that the user defines. JavaScript accepts them too. */
  | 'ansible'

/** A sign, its place, and the text there. */
export type Found = readonly [Sign, Span, string]

export const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that'])

/** Keys whose values are never meant for another template engine, such as ERB or JSP. */
const pathKeys = /^(?:dest|path|src|url|state|owner|group|mode|hosts|delegate_to|serial)$/

const javascriptOperators = /===|!==|&&|\|\||=>|\?\.|\?\?|![\w(]|\.includes\(/
const jinjaWords =
  /(?<![.\w])(?:is|and|or|not|True|False|None)\b|\|\s*[a-z_]|\.(?:startswith|endswith|lower|upper|strip|splitlines)\(/
const javascriptNames =
  /\.(?:[a-z]+[A-Z]\w*|trim|test|match|slice|at)\(|(?<![.\w])(?:(?:null|undefined)\b|facts[.[]|(?!(?:lookup|query|q|range|now|dict|undef|in)\()\w+\()/

const javascriptStyle =
  /\bvars[.[]|\.facts[.[]|\.(?:skipped|unreachable)\b|\.std(?:out|err)\s*(?:[<>]=?|[-/])\s*\d|\d\s*[<>]=?\s*[\w.]+\.std(?:out|err)\s*$/

/** Ansible's conditions often call the methods `split`, `find`, `keys` and `values`. */
const callsJavascriptMethod = (code: string): boolean =>
  [...code.matchAll(/\.(?!(?:split|find|keys|values)\()(\w+)\(/g)].some(
    ([, name = '']) => name in String.prototype || name in Array.prototype,
  )

type IsDefined = (name: string) => boolean

const ignore = (): void => undefined

/**
 * Returns the signs in a YAML document, in their order.
 * @param isDefined whether the inventory or `-e` defines a variable
 */
export function signsIn(node: Node | undefined, isDefined: IsDefined, key = ''): Found[] {
  if (node?.kind === 'sequence') return node.items.flatMap((item) => signsIn(item, isDefined, key))
  if (node?.kind === 'mapping')
    return node.entries.flatMap(({ key: inner, keySpan, value }) => [
      ...(inner.startsWith('ansible.builtin.') ? [['ansible', keySpan, inner] as const] : []),
      ...signsIn(value, isDefined, inner),
    ])
  if (typeof node?.value !== 'string' || node.mark || key.endsWith('description')) return []
  const { value: text, span } = node
  const sign = signOfValue(text, key, span, isDefined)
  const hasBoth = sign === 'jinja' && text.includes('<%') && !isConditionKey(key)
  return [...(sign ? [sign] : []), ...(hasBoth ? ['javascript text' as const] : [])].map((each) => [
    each,
    span,
    text,
  ])
}

export const isConditionKey = (key: string): boolean =>
  conditionKeys.has(key) || key === 'break_when' || key === 'var'

function signOfValue(text: string, key: string, span: Span, isDefined: IsDefined): Sign | undefined {
  const isCondition = isConditionKey(key)
  const code = isCondition ? text.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, "''") : ''
  const isBare = isCondition && !/^\s*<%/.test(text) && !findJinja(code)
  const sign = isBare ? signOfCondition(text, code, span, isDefined) : undefined
  // A condition of JavaScript may have `{{` in a string.
  if (sign === 'javascript code') return sign
  if (findJinja(text) && compileJinja(text, span, ignore)) return 'jinja'
  if (isBare) return sign
  if (text.includes('<%')) return isCondition || pathKeys.test(key) ? 'javascript code' : 'javascript text'
  return /(?:^|\s)src=\S+\.ejs["']?(?:\s|$)/.test(key === 'src' ? `src=${text}` : text) ? 'ejs' : undefined
}

/** @param code the condition without the contents of its strings */
function signOfCondition(text: string, code: string, span: Span, isDefined: IsDefined): Sign | undefined {
  if (javascriptOperators.test(code)) return 'javascript code'
  // Ask the parsers first, because the words of a regular expression or a template literal look like code.
  const isJinjaValid = compileJinjaExpression(text, span, ignore, { isCondition: true }) !== undefined
  if (!isJinjaValid && compileExpression(text, span, ignore)) return 'javascript name'
  const facts = (code.match(/(?<![.\w])ansible_\w+/g) ?? []).filter(
    (name) => name === 'ansible_facts' || factNameOf(name),
  )
  if (jinjaWords.test(code) || !facts.every(isDefined)) return 'jinja'
  if (/\.length\b/.test(code)) return 'javascript code'
  if (javascriptNames.test(code)) return 'javascript name'
  if (facts.length > 0 || /\bin\b/.test(code)) return 'ansible'
  return javascriptStyle.test(code) || callsJavascriptMethod(code) ? 'javascript style' : undefined
}
