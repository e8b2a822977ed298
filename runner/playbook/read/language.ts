import { basename, resolve } from 'node:path'
import { findJinja } from '../../expression/jinja/find.js'
import { isJinja, languageHint, markedLanguage, markJinja } from '../../expression/language.js'
import type { Inventory } from '../../inventory/inventory.js'
import { formatPosition, type SourceFile, type Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { parseYaml } from '../../syntax/yaml.js'
import { inventoryLayers } from '../check/inventory.js'
import type { Reader } from './context.js'
import { checkLanguageLines } from './language/line.js'
import { type Sign, signsIn } from './language/signs.js'
import type { TextTag } from './language/text-tags.js'

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']

const filesWithoutSign = new WeakSet<SourceFile>()

/** Whether no expression shows the language of a file. Below a caller with a sign of Jinja, Ansible's meaning is certain. */
export const lacksSign = (file: SourceFile): boolean => filesWithoutSign.has(file)

const textTags = new WeakMap<SourceFile, TextTag[]>()
const guessedJinja = new WeakSet<SourceFile>()

/** Whether a file is Jinja, and no `# tsplay:` line has said so. */
export const isGuessedJinja = (file: SourceFile): boolean => guessedJinja.has(file)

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
  checkLanguageLines(sources, reader.report)
  const templates = filesIn(resolve(path, 'templates'), files)
  const jinjaTemplate = templates.find((name) => name.endsWith('.j2'))
  if (!sources.some(isJinja) && !choosesJinja(sources, caller, reader, jinjaTemplate)) return false
  for (const file of sources) useAsJinja(file, reader)
  // `include_vars` may choose among these files during the run.
  if (sources.some((file) => textTags.has(file)))
    for (const node of sources.map((file) => parseYaml(file, () => undefined)))
      if (node?.kind === 'mapping') for (const { key } of node.entries) reader.definedNames.add(key)
  for (const file of templates.flatMap((each) => readIfText(each, files)))
    if (!file.path.endsWith('.ejs') || findJinja(file.text)) markJinja(file)
  return true
}

/** Chooses the language of a playbook, or of a task file outside a role's directories, and marks the file. */
export function detectFileLanguage(file: SourceFile, reader: Reader, caller?: SourceFile): void {
  if (isShipped(file.path, reader)) return
  checkLanguageLines([file], reader.report)
  if (isJinja(file) || choosesJinja([file], caller, reader)) useAsJinja(file, reader)
}

/** Marks a file, and has its tags checked. That happens at each use, because each host reads a refused include again. */
export function useAsJinja(file: SourceFile, reader: Reader): void {
  markJinja(file)
  for (const tag of textTags.get(file) ?? []) reader.textTags.push(tag)
}

/**
 * Applies the rule for the language to the files that share one. Contradicting signs are an error.
 * @param jinjaTemplate a `*.j2` of the role
 */
function choosesJinja(
  sources: readonly SourceFile[],
  caller: SourceFile | undefined,
  reader: Reader,
  jinjaTemplate?: string,
): boolean {
  const marked = sources.map(markedLanguage).find(Boolean)
  if (marked) return marked === 'jinja'
  const refuse = (message: string, span: Span): false => {
    reader.report({ code: 'template', message, span, hint: languageHint })
    return false
  }
  const isDefined = (name: string) => isUserVariable(name, reader)
  const signs = sources.flatMap((file) =>
    signsIn(
      parseYaml(file, () => undefined),
      isDefined,
    ),
  )
  const first = (...wanted: readonly Sign[]) => signs.find(([sign]) => wanted.includes(sign))?.[1]
  const certain = first('jinja')
  const jinja = certain ?? first('ansible')
  const javascript = certain
    ? first('javascript code')
    : first('javascript code', 'javascript text', 'javascript name', 'ejs')
  if (jinja && javascript)
    return refuse(
      `this is JavaScript, but ${formatPosition(jinja)} is Jinja: a playbook or role has one language`,
      javascript,
    )
  if (jinja) {
    for (const [sign, span, text] of signs)
      if (sign === 'javascript text') textTags.getOrInsert(span.file, []).push({ text, span })
    for (const file of sources) guessedJinja.add(file)
    return true
  }
  if (first('javascript code', 'javascript text', 'javascript name')) return false
  const followsJinja = !javascript && (!caller || isJinja(caller))
  const isCertain = followsJinja && caller !== undefined && !lacksSign(caller)
  const style = first('javascript style')
  if (style && followsJinja && !isCertain)
    return refuse(
      'this looks like JavaScript, but without a sign of a language it would be read as Jinja',
      style,
    )
  if (jinjaTemplate && !followsJinja && sources[0])
    return refuse(
      `this role would be read as JavaScript, but ${basename(jinjaTemplate)} looks like Jinja, and no expression shows the language`,
      { file: sources[0], start: 0, end: 0 },
    )
  if (!isCertain) for (const file of sources) filesWithoutSign.add(file)
  if (followsJinja && (!caller || isGuessedJinja(caller))) for (const file of sources) guessedJinja.add(file)
  return followsJinja
}

const inventoryNames = new WeakMap<Inventory, ReadonlySet<string>>()

function isUserVariable(name: string, { extraVars, inventory }: Reader): boolean {
  const namesOf = (each: Inventory) =>
    new Set([...inventoryLayers(each)].flatMap(({ vars }) => [...vars.keys()]))
  return (
    extraVars.vars.has(name) ||
    (!!inventory && inventoryNames.getOrInsertComputed(inventory, namesOf).has(name))
  )
}

/** Reads a file and ignores errors. A template may be binary, which is reported when a task renders it. */
export function readIfText(path: string, files: Files): SourceFile[] {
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
