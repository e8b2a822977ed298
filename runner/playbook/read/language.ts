import { resolve } from 'node:path'
import type { Report } from '../../errors.js'
import { findJinja } from '../../expression/jinja/find.js'
import { isJinja, languageHint, markedLanguage, markJinja } from '../../expression/language.js'
import { formatPosition, type SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { parseYaml } from '../../syntax/yaml.js'
import type { Layer } from '../../vars/layers.js'
import type { Reader } from './context.js'
import { signsIn } from './language/signs.js'

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']

const filesWithoutSign = new WeakSet<SourceFile>()

/** Whether no expression shows the language of a file. Below a caller with a sign of Jinja, Ansible's meaning is certain. */
export const lacksSign = (file: SourceFile): boolean => filesWithoutSign.has(file)

export const isShipped = (path: string, { shipped }: Reader): boolean =>
  shipped.some((folder) => path.startsWith(`${folder}/`))

/**
 * Chooses a role's language and marks its files. A whole role uses one language, because many conditions are valid in both
 * and mean different things.
 * @returns whether the role uses Jinja
 */
export function detectRoleLanguage(path: string, reader: Reader, caller: SourceFile): boolean {
  if (isShipped(path, reader)) return false
  const { files } = reader
  const sources = yamlFolders
    .flatMap((folder) => filesIn(resolve(path, folder), files).filter(isYaml))
    .flatMap((source) => readIfText(source, files))
  if (!sources.some(isJinja) && !choosesJinja(sources, caller, reader.report)) return false
  for (const file of sources) markJinja(file)
  for (const file of filesIn(resolve(path, 'templates'), files).flatMap((each) => readIfText(each, files)))
    if (!file.path.endsWith('.ejs') || findJinja(file.text)) markJinja(file)
  return true
}

/** Chooses the language of a playbook, or of a task file outside a role's directories, and marks the file. */
export function detectFileLanguage(file: SourceFile, reader: Reader, caller?: SourceFile): void {
  if (isShipped(file.path, reader) || isJinja(file)) return
  if (choosesJinja([file], caller, reader.report)) markJinja(file)
}

/** Applies the rule for the language to the files that share one. Contradicting signs are an error. */
function choosesJinja(
  sources: readonly SourceFile[],
  caller: SourceFile | undefined,
  report: Report,
): boolean {
  const marked = sources.map(markedLanguage).find(Boolean)
  if (marked) return marked === 'jinja'
  const first = new Map(sources.flatMap((file) => signsIn(parseYaml(file, () => undefined))).reverse())
  const hasJavascript = first.has('javascript code') || first.has('javascript text')
  const [jinja, javascript] =
    first.has('jinja') || hasJavascript
      ? [first.get('jinja'), first.get('javascript code')]
      : [first.get('ansible'), first.get('javascript name') ?? first.get('ejs')]
  if (jinja && javascript) {
    const message = `this is JavaScript, but ${formatPosition(jinja)} is Jinja: a playbook or role has one language`
    report({ code: 'template', message, span: javascript, hint: languageHint })
    return false
  }
  if (jinja) return true
  if (hasJavascript || first.has('javascript name')) return false
  const followsJinja = !first.has('ejs') && (!caller || isJinja(caller))
  if (!followsJinja || !caller || lacksSign(caller)) for (const file of sources) filesWithoutSign.add(file)
  return followsJinja
}

/** Reads a file and ignores errors. A template may be binary, which is reported when a task renders it. */
function readIfText(path: string, files: Files): SourceFile[] {
  try {
    const file = files.read(path)
    return file ? [file] : []
  } catch {
    return []
  }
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
    report({ code: 'template', severity: 'warning', message, span, hint: languageHint })
  }
}
