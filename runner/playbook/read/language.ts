import { dirname, resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { findJinja } from '../../expression/jinja/find.js'
import { isGuessed, isJinja, markedLanguage, markGuessed, markJinja } from '../../expression/language.js'
import { formatPosition, type SourceFile, type Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { MappingNode, Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import type { Reader } from './context.js'
import { conditionKeys, type Sign, signOfCondition, signs } from './language/conditions.js'
import { warnOfDifference } from './language/differences.js'
import { readIfText, signOfTemplate, templateSourceOf, type Unit } from './language/templates.js'

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']

/** Keys whose values are never meant for another template engine, such as ERB or JSP. */
const nameKeys = /^(?:dest|path|src|name|url|state|owner|group|mode|hosts|loop|with_\w+|delegate_to|serial)$/

const hint = `to choose the language, add the line '# tsplay: jinja' or '# tsplay: javascript' to this file`

/** `guessed` is Jinja where JavaScript would be valid, too. `likely javascript` is the reverse. */
type Language = 'javascript' | 'likely javascript' | 'jinja' | 'guessed'

const likelyJavascript = new WeakSet<SourceFile>()

function languageOf(file: SourceFile): Language {
  if (isJinja(file)) return isGuessed(file) ? 'guessed' : 'jinja'
  return likelyJavascript.has(file) ? 'likely javascript' : 'javascript'
}

function unitOf(
  sources: readonly SourceFile[],
  folders: readonly string[] | undefined,
  { files, extraVars, inventory }: Reader,
): Unit {
  const hasVariable = (name: string): boolean =>
    [
      extraVars,
      ...(inventory
        ? [...inventory.hosts.keys(), 'localhost'].flatMap((host) => inventory.layersFor(host))
        : []),
    ].some(({ vars }) => vars.has(name))
  return { sources, folders: folders ?? [], files, isNested: folders !== undefined, hasVariable }
}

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
  if (
    !sources.some(isJinja) &&
    !choose(unitOf(sources, [path, dirname(outer.path)], reader), fallback, reader.report)
  )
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
  const unit = unitOf([file], outer?.folders, reader)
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
  if (language === 'likely javascript') for (const file of sources) likelyJavascript.add(file)
  if (language.endsWith('javascript')) return false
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
  const templateTasks: MappingNode[] = []
  const first = new Map(roots.flatMap((root) => signsIn(root, '', templateTasks)).reverse())
  const strongest = () => signs.find((sign) => first.has(sign))
  // Read templates only if they can decide. If the outer file is certain, tags of the other language are for another program.
  const canDecide = signs.indexOf(strongest() ?? 'jinja habit') > signs.indexOf('javascript names')
  for (const task of canDecide ? templateTasks.toReversed() : []) {
    const found = signOfTemplate(task, unit)
    if (found && fallback !== (found === 'jinja template' ? 'javascript' : 'jinja'))
      first.set(found, task.span)
  }
  const sign = strongest()
  const overruled = first.get('javascript template') ?? first.get('javascript style')
  if (sign === 'jinja template' && (overruled || fallback === 'likely javascript')) {
    const other = overruled ? formatPosition(overruled) : 'the file that uses it'
    const message = `this file is read as Jinja because of its template, although ${other} looks like JavaScript`
    report({ code: 'template', severity: 'warning', message, span: first.get(sign), hint })
  }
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
  const isWeak = signs.indexOf(sign) > signs.indexOf('jinja template') && fallback !== 'javascript'
  if (sign.startsWith('javascript')) return isWeak ? 'likely javascript' : 'javascript'
  return sign === 'jinja code' || sign === 'jinja modules' || fallback === 'jinja' ? 'jinja' : 'guessed'
}

/** Returns the signs in a document, and collects its `template` tasks. */
function signsIn(
  node: Node | undefined,
  key: string,
  templateTasks: MappingNode[],
): (readonly [Sign, Span])[] {
  if (node?.kind === 'mapping' && templateSourceOf(node)) templateTasks.push(node)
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
