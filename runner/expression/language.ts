import type { SourceFile } from '../source.js'

/** Files whose expressions and templates are in Jinja; all others are in JavaScript and EJS. Kept as long as the file is. */
const jinjaFiles = new WeakSet<SourceFile>()

export function markJinja(file: SourceFile): void {
  jinjaFiles.add(file)
}

/** Whether the texts of a file are in Jinja, as its role or playbook is. */
export const isJinja = (file: SourceFile): boolean => jinjaFiles.has(file)

/** What a text says of the language that it is in. */
export function languageIn(text: string): 'javascript' | 'jinja' | undefined {
  if (text.includes('<%')) return 'javascript'
  return /\{\{|\{%/.test(text) ? 'jinja' : undefined
}

/** Words and signs that only JavaScript has, outside of strings. */
const javascriptOnly = /===|!==|&&|\|\||=>|\?\.|\?\?|![\w(]|\.length\b|\.includes\(/
/** Words and signs that only Jinja has, or that mean something else in JavaScript. */
const jinjaOnly =
  /\b(?:is|and|or|not)\b|\b(?:True|False|None)\b|(?<!\|)\|(?!\|)\s*[a-z_]|\sin\s|\bansible_\w+|\bgroup_names\b|\.(?:(?:startswith|endswith|lower|upper|strip|splitlines)\(|find\('x')/

/** The language of a condition without braces, where it is certain. */
export function languageOfCondition(condition: string): 'javascript' | 'jinja' | undefined {
  const code = condition.replace(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g, (text) =>
    text.length > 2 ? "'x'" : "''",
  )
  if (javascriptOnly.test(code)) return 'javascript'
  return jinjaOnly.test(code) ? 'jinja' : undefined
}

const withoutOwnTemplates = new WeakMap<SourceFile, boolean>()

/** Whether a file may have been written for Ansible: it is in Jinja, or has no templates that show its language. */
export function mayBeAnsible(file: SourceFile): boolean {
  if (isJinja(file)) return true
  const may = withoutOwnTemplates.get(file) ?? languageIn(file.text) !== 'javascript'
  withoutOwnTemplates.set(file, may)
  return may
}
