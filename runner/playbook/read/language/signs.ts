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
  /** `ansible.builtin.` or the operator `in`. JavaScript accepts both, but not with Ansible's meaning. */
  | 'ansible'

export const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that'])

/** Keys whose values are never meant for another template engine, such as ERB or JSP. */
const pathKeys = /^(?:dest|path|src|name|url|state|owner|group|mode|hosts|loop|with_\w+|delegate_to|serial)$/

const javascriptOperators = /===|!==|&&|\|\||=>|\?\.|\?\?|![\w(]|\.includes\(/
const jinjaWords =
  /(?<![.\w])(?:is|and|or|not|True|False|None)\b|\|\s*[a-z_]|\.(?:startswith|endswith|lower|upper|strip|splitlines)\(/
const javascriptNames =
  /\.(?:[a-z]+[A-Z]\w*|trim|test|match|slice|at)\(|(?<![.\w])(?:(?:null|undefined)\b|facts[.[]|(?!(?:lookup|query|q|range|now|dict|undef|in)\()\w+\()/

const ignore = (): void => undefined

/** Returns the signs in a YAML document, in their order. */
export function signsIn(node: Node | undefined, key = ''): (readonly [Sign, Span])[] {
  if (node?.kind === 'sequence') return node.items.flatMap((item) => signsIn(item, key))
  if (node?.kind === 'mapping')
    return node.entries.flatMap(({ key: inner, keySpan, value }) => [
      ...(inner.startsWith('ansible.builtin.') ? [['ansible', keySpan] as const] : []),
      ...signsIn(value, inner),
    ])
  if (typeof node?.value !== 'string' || node.mark || key.endsWith('description')) return []
  const sign = signOfValue(node.value, key, node.span)
  return sign ? [[sign, node.span]] : []
}

function signOfValue(text: string, key: string, span: Span): Sign | undefined {
  const isCondition = conditionKeys.has(key) || key === 'break_when' || key === 'var'
  const code = isCondition ? text.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, "''") : ''
  const isBare = isCondition && !/^\s*<%/.test(text) && !findJinja(code)
  const sign = isBare ? signOfCondition(text, code, span) : undefined
  // A condition of JavaScript may have `{{` in a string.
  if (sign === 'javascript code') return sign
  if (findJinja(text) && compileJinja(text, span, ignore)) return 'jinja'
  if (isBare) return sign
  if (text.includes('<%')) return isCondition || pathKeys.test(key) ? 'javascript code' : 'javascript text'
  return /(?:^|\s)src=\S+\.ejs["']?(?:\s|$)/.test(key === 'src' ? `src=${text}` : text) ? 'ejs' : undefined
}

/** @param code the condition without the contents of its strings */
function signOfCondition(text: string, code: string, span: Span): Sign | undefined {
  if (javascriptOperators.test(code)) return 'javascript code'
  // Ask the parsers first, because the words of a regular expression or a template literal look like code.
  const isJinjaValid = compileJinjaExpression(text, span, ignore, { isCondition: true }) !== undefined
  if (!isJinjaValid && compileExpression(text, span, ignore)) return 'javascript name'
  const names = code.match(/(?<![.\w])ansible_\w+/g) ?? []
  if (jinjaWords.test(code) || names.some((name) => name === 'ansible_facts' || factNameOf(name)))
    return 'jinja'
  if (/\.length\b/.test(code)) return 'javascript code'
  if (javascriptNames.test(code)) return 'javascript name'
  return /\bin\b/.test(code) ? 'ansible' : undefined
}
