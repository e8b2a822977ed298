import { resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { findJinja } from '../../expression/jinja/find.js'
import { isGuessed, isJinja, markedLanguage, markGuessed, markJinja } from '../../expression/language.js'
import { formatPosition, type SourceFile, type Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import type { Reader } from './context.js'
import { conditionKeys, type Sign, signOfCondition, signs } from './language/conditions.js'
import { warnOfDifference } from './language/differences.js'
import { javascriptTemplate, readIfText, type Unit } from './language/templates.js'

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']

/** Keys whose values are never meant for another template engine, such as ERB or JSP. */
const nameKeys = /^(?:dest|path|src|name|url|state|owner|group|mode|hosts|loop|with_\w+|delegate_to|serial)$/

const hint = `to choose the language, add the line '# tsplay: jinja' or '# tsplay: javascript' to this file`

/** `guessed` is Jinja where JavaScript would be valid, too. */
type Language = 'javascript' | 'jinja' | 'guessed'

const languageOf = (file: SourceFile): Language =>
  isGuessed(file) ? 'guessed' : isJinja(file) ? 'jinja' : 'javascript'

/**
 * Detects a role's expression language and marks its files. A whole role uses one language, because many conditions are valid
 * in both and mean different things.
 * @param outer the file that uses the role; the fallback if the role itself is ambiguous
 * @returns whether the role uses Jinja
 */
export function detectRoleLanguage(path: string, reader: Reader, outer: SourceFile): boolean {
  if (isShipped(path, reader)) return false
  const { files } = reader
  const sources = yamlFolders
    .flatMap((folder) => filesIn(resolve(path, folder), files).filter(isYaml))
    .flatMap((source) => readIfText(source, files))
  const templates = filesIn(resolve(path, 'templates'), files)
  const hasJinjaTemplates = templates.some((name) => name.endsWith('.j2'))
  const fallback = hasJinjaTemplates && !isJinja(outer) ? 'guessed' : languageOf(outer)
  if (!sources.some(isJinja) && !choose({ sources, folders: [path], files }, fallback, reader.report))
    return false
  for (const file of sources) markJinja(file)
  for (const file of templates.flatMap((source) => readIfText(source, files)))
    if (!file.path.endsWith('.ejs') || findJinja(file.text)) markJinja(file)
  return true
}

/**
 * Detects the language of a playbook, or of a task file outside a role's directories, and marks the file.
 * @param outer the file that includes it, and the directories in which its tasks find templates
 */
export function detectFileLanguage(
  file: SourceFile,
  reader: Reader,
  outer?: { readonly file: SourceFile; readonly folders: readonly string[] },
): void {
  if (isShipped(file.path, reader) || isJinja(file)) return
  const unit = { sources: [file], folders: outer?.folders ?? [], files: reader.files }
  choose(unit, outer ? languageOf(outer.file) : 'guessed', reader.report)
}

export const isShipped = (path: string, { shipped }: Reader): boolean =>
  shipped.some((folder) => path.startsWith(`${folder}/`))

/** Chooses the language by a `# tsplay:` line or by the signs in the files, and marks them. Returns whether it is Jinja. */
function choose(unit: Unit, fallback: Language, report: Report): boolean {
  const { sources } = unit
  const marked = sources.map(markedLanguage).find(Boolean)
  const roots = marked ? [] : sources.map((file) => parseYaml(file, () => undefined))
  const language = marked ?? languageOfSigns(roots, unit, fallback, report)
  if (language === 'javascript') return false
  for (const file of sources) markJinja(file)
  if (language === 'jinja') return true
  for (const file of sources) markGuessed(file)
  roots.some((root) => warnOfDifference(root, report))
  return true
}

/** Returns the language of the strongest sign. Warns if the choice changes the meaning of `<%`. */
function languageOfSigns(
  roots: readonly (Node | undefined)[],
  unit: Unit,
  fallback: Language,
  report: Report,
): Language {
  const templateTasks: Node[] = []
  const first = new Map(roots.flatMap((root) => signsIn(root, '', templateTasks)).reverse())
  const strongest = () => signs.find((sign) => first.has(sign))
  // Read templates only if they can decide. Among Ansible's files, `<%` is for another program.
  const canDecide =
    fallback !== 'jinja' && signs.indexOf(strongest() ?? 'jinja habit') > signs.indexOf('javascript template')
  const tasks = canDecide ? templateTasks.filter((args) => javascriptTemplate(args, unit)) : []
  if (tasks[0]) first.set('javascript template', tasks[0].span)
  if (
    tasks[0] &&
    !first.has('javascript style') &&
    tasks.every((args) => javascriptTemplate(args, unit) === 'doubtful')
  ) {
    const message = '{{ }} in this template is kept as text, because its <% %> tags are JavaScript'
    report({ code: 'template', severity: 'warning', message, span: tasks[0].span, hint })
  }
  const sign = strongest()
  const span = first.get('javascript text')
  const jinjaSpan = first.get('jinja code') ?? first.get('jinja modules') ?? first.get('jinja style')
  if (span && jinjaSpan && sign !== 'javascript code') {
    const message =
      sign === 'jinja code'
        ? `<% %> is kept as text, because ${formatPosition(jinjaSpan)} is Jinja`
        : `<% %> is evaluated as JavaScript, although ${formatPosition(jinjaSpan)} looks like Ansible`
    report({ code: 'template', severity: 'warning', message, span, hint })
  }
  if (sign === undefined) return fallback
  if (sign.startsWith('javascript')) return 'javascript'
  return sign === 'jinja code' || sign === 'jinja modules' || fallback === 'jinja' ? 'jinja' : 'guessed'
}

/** Returns the signs in a document, and collects the arguments of its `template` tasks. */
function signsIn(node: Node | undefined, key: string, templateTasks: Node[]): (readonly [Sign, Span])[] {
  if (node && key === 'template') templateTasks.push(node)
  if (node?.kind === 'sequence') return node.items.flatMap((item) => signsIn(item, key, templateTasks))
  if (node?.kind === 'mapping')
    return node.entries.flatMap(({ key: inner, keySpan, value }) => [
      ...(inner.startsWith('ansible.builtin.') ? [['jinja modules', keySpan] as const] : []),
      ...signsIn(value, inner, templateTasks),
    ])
  if (typeof node?.value !== 'string' || node.mark || key.endsWith('description')) return []
  const sign = signOfText(node.value, key, node.span)
  return sign ? [[sign, node.span]] : []
}

function signOfText(text: string, key: string, span: Span): Sign | undefined {
  const isCondition = conditionKeys.has(key) || key === 'break_when' || key === 'var'
  // A condition of JavaScript may have `{{` in a string.
  if (isCondition && !/^\s*(?:\{[{%]|<%)/.test(text) && !findJinja(text.replace(/"[^"]*"|'[^']*'/g, '')))
    return signOfQuotedTags(text, span)
  if (findJinja(text)) return 'jinja code'
  if (text.includes('<%')) return isCondition || nameKeys.test(key) ? 'javascript code' : 'javascript text'
  return key === 'src' && text.endsWith('.ejs') ? 'javascript style' : undefined
}

/** Ansible's `x == "{{ y }}"` is Jinja, unless the rest of the condition is JavaScript. */
function signOfQuotedTags(text: string, span: Span): Sign | undefined {
  const sign = signOfCondition(text, span)
  return findJinja(text) && sign !== 'javascript code' && sign !== 'javascript syntax' ? 'jinja code' : sign
}

const isYaml = (name: string): boolean => /\.(?:ya?ml|json)$/.test(name)

function filesIn(folder: string, files: Files): string[] {
  return (files.list(folder) ?? []).flatMap(({ name, isDirectory }) =>
    isDirectory ? filesIn(resolve(folder, name), files) : [resolve(folder, name)],
  )
}

/** Warns about `<%` in variable files if all playbooks are clearly Ansible's, where it is more likely meant as text. */
export function checkVariableTags(playbooks: readonly SourceFile[], layers: Layer[], report: Report): void {
  if (!playbooks.every((file) => isJinja(file) && /\{\{|ansible\.builtin\./.test(file.text))) return
  for (const [name, { value, origin }] of layers.flatMap(({ vars }) => [...vars])) {
    const [text, span] = [JSON.stringify(value.written) ?? '', origin.span]
    if (!span || !text.includes('<%') || findJinja(text) || isJinja(span.file) || markedLanguage(span.file))
      continue
    const message = `<% %> in ${name} is evaluated as JavaScript`
    report({ code: 'template', severity: 'warning', message, span, hint })
  }
}
