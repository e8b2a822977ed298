import type { Diagnostic } from '../../../errors.js'
import { findJinja } from '../../../expression/jinja/find.js'
import { languageHint } from '../../../expression/language.js'
import { compileText } from '../../../expression/template/text.js'
import type { SourceFile, Span } from '../../../source.js'

/** A text with `<% … %>` that Jinja prints as it is. It may be ERB or JSP, or a mistake. */
export interface TextTag {
  readonly text: string
  readonly span: Span
}

const jinjaParts = /\{%[-+]?\s*raw\b.*?\bendraw\s*[-+]?%\}|\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}/gs

/** Returns the variables that the tags would read in JavaScript. Each tag also counts alone, because another may be invalid. */
function namesInTags(written: string): string[] {
  const text = written.replace(jinjaParts, '')
  const parts = new Set([text, ...(text.match(/<%[=-](?:(?!<%).)*?%>/gs) ?? [])])
  return [...parts].flatMap((part) => {
    const span = { file: { path: '', text: part }, start: 0, end: part.length }
    const compiled = compileText(part.replaceAll('<%-', '<%='), span, () => undefined, { jinja: 'text' })
    const optional = compiled ? [...part.matchAll(/(?<![.\w])vars\??\.(\w+)/g)].map(([, name]) => name!) : []
    return [...optional, ...(compiled?.names ?? [])]
  })
}

/** Refuses a tag that reads a defined variable: its author probably expects the value. */
export function refusalOfTag(
  { text, span }: TextTag,
  isDefined: (name: string) => boolean,
  subject = 'this value',
): Diagnostic | undefined {
  const name = namesInTags(text).find(isDefined)
  if (name === undefined) return undefined
  const message = `${subject} reads the variable '${name}' in <% %>, but is Jinja, where that tag is only text`
  return { code: 'template', message, span, hint: `write {{ ${name} }}. Or, ${languageHint}` }
}

/** Whether a task in Jinja prints tags of the template that a task in JavaScript would evaluate. */
export const hasTextTags = ({ path, text }: SourceFile): boolean =>
  text.includes('<%') && (findJinja(text) ? !path.endsWith('.j2') : !path.endsWith('.ejs'))
