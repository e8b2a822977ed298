import { resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { findJinja } from '../../expression/jinja/find.js'
import {
  isJinja,
  type LanguageMarker,
  languageMarkers,
  markedLanguage,
  markerOfCondition,
  markJinja,
} from '../../expression/language.js'
import { formatPosition, type SourceFile, type Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import type { Reader } from './context.js'

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']
export const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that'])

/** Keys whose values are never meant for another template engine, such as ERB or JSP. */
const nameKeys = /^(?:dest|path|src|name|url|state|owner|group|mode|hosts|loop|with_\w+|delegate_to|serial)$/

const hint = `to choose the language, add the line '# tsplay: jinja' or '# tsplay: javascript' to this file`

/**
 * Detects a role's expression language and marks its files. A whole role uses one language, because many conditions are valid
 * in both and mean different things.
 * @param outer whether the file that uses the role is Jinja; the fallback if the role itself is ambiguous
 * @returns whether the role uses Jinja
 */
export function detectRoleLanguage(path: string, reader: Reader, outer: boolean): boolean {
  if (isShipped(path, reader)) return false
  const { files } = reader
  const sources = yamlFolders.flatMap((folder) => filesIn(resolve(path, folder), files).filter(isYaml))
  const found = sources.flatMap((source) => read(source, files))
  const templates = filesIn(resolve(path, 'templates'), files)
  const hasJinjaTemplates = templates.some((name) => name.endsWith('.j2'))
  if (!found.some(isJinja) && !(detectJinja(found, reader) ?? (outer || hasJinjaTemplates))) return false
  for (const file of found) markJinja(file)
  for (const file of templates.flatMap((source) => read(source, files)))
    if (!file.path.endsWith('.ejs') || findJinja(file.text)) markJinja(file)
  return true
}

/** Detects the language of a playbook, or of a task file outside a role's directories, and marks the file. */
export function detectFileLanguage(file: SourceFile, reader: Reader, outer: boolean): void {
  if (!isShipped(file.path, reader) && !isJinja(file) && (detectJinja([file], reader) ?? outer))
    markJinja(file)
}

export const isShipped = (path: string, { shipped }: Reader): boolean =>
  shipped.some((folder) => path.startsWith(`${folder}/`))

/** Whether the files use Jinja, by a `# tsplay:` line or by their syntax. Warns if the choice changes the meaning of `<%`. */
function detectJinja(files: readonly SourceFile[], { report }: Reader): boolean | undefined {
  const marked = files.map(markedLanguage).find(Boolean)
  if (marked) return marked === 'jinja'
  const roots = files.map((file) => parseYaml(file, () => undefined))
  const first = new Map(roots.flatMap((root) => markersIn(root, '')).reverse())
  const isInJinja = languageMarkers.find((sign) => first.has(sign))?.startsWith('jinja')
  const [span, jinjaSpan] = [
    first.get('javascript text'),
    first.get('jinja code') ?? first.get('jinja style'),
  ]
  if (span && jinjaSpan && !first.has('javascript code')) {
    const message = isInJinja
      ? `<% %> is kept as text, because ${formatPosition(jinjaSpan)} is Jinja`
      : `<% %> is evaluated as JavaScript, although ${formatPosition(jinjaSpan)} looks like Ansible`
    report({ code: 'template', severity: 'warning', message, span, hint })
  }
  return isInJinja
}

function markersIn(node: Node | undefined, key: string): (readonly [LanguageMarker, Span])[] {
  if (node?.kind === 'sequence') return node.items.flatMap((item) => markersIn(item, key))
  if (node?.kind === 'mapping')
    return node.entries.flatMap(({ key: inner, keySpan, value }) => [
      ...(inner.startsWith('ansible.builtin.') ? [['jinja style', keySpan] as const] : []),
      ...markersIn(value, inner),
    ])
  if (typeof node?.value !== 'string' || node.mark || key.endsWith('description')) return []
  const sign = markerOfText(node.value, key)
  return sign ? [[sign, node.span]] : []
}

function markerOfText(text: string, key: string): LanguageMarker | undefined {
  if (findJinja(text)) return 'jinja code'
  if (conditionKeys.has(key) || key === 'var')
    return text.startsWith('<%') ? 'javascript code' : markerOfCondition(text)
  if (text.includes('<%')) return nameKeys.test(key) ? 'javascript code' : 'javascript text'
  return key === 'src' && text.endsWith('.ejs') ? 'javascript style' : undefined
}

const isYaml = (name: string): boolean => /\.(?:ya?ml|json)$/.test(name)

function filesIn(folder: string, files: Files): string[] {
  return (files.list(folder) ?? []).flatMap(({ name, isDirectory }) =>
    isDirectory ? filesIn(resolve(folder, name), files) : [resolve(folder, name)],
  )
}

/** Reads a file and ignores errors. A template may be binary, which is reported when a task renders it. */
function read(path: string, files: Files): SourceFile[] {
  try {
    const file = files.read(path)
    return file ? [file] : []
  } catch {
    return []
  }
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
