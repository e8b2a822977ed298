import { resolve } from 'node:path'
import { isJinja, languageIn, languageOfCondition, markJinja } from '../../expression/language.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'

type Language = ReturnType<typeof languageIn>

const yamlFolders = ['tasks', 'handlers', 'defaults', 'vars', 'meta']
export const conditionKeys = new Set(['when', 'changed_when', 'failed_when', 'until', 'that'])

/**
 * Decides which language a role is in, by its content, and marks its files. One language holds for a whole role: many
 * conditions are valid in both and mean different things.
 * @param outer the language of what brings the role in, for a role that does not show its own
 */
export function decideRole(path: string, files: Files, outer: boolean): void {
  const found: SourceFile[] = []
  const languages: Language[] = []
  for (const folder of yamlFolders)
    for (const source of filesIn(resolve(path, folder), files).filter(isYaml))
      for (const file of read(source, files)) {
        if (found.length === 0 && isJinja(file)) return
        // JavaScript wins, so most roles in it are known by their first file.
        const own = languageIn(file.text)
        if (own === 'javascript') return
        found.push(file)
        languages.push(own)
      }
  const templates = filesIn(resolve(path, 'templates'), files)
  const language =
    strongest(languages) ??
    (templates.some((name) => name.endsWith('.j2')) ? 'jinja' : strongest(found.map(signsIn)))
  if (language === 'javascript' || (language === undefined && !outer)) return
  for (const file of found) markJinja(file)
  for (const file of templates.flatMap((source) => read(source, files)))
    if (languageIn(file.text) !== 'javascript') markJinja(file)
}

/** The same for a playbook, or for a file of tasks outside of roles. */
export function decideFile(file: SourceFile, outer: boolean): void {
  const language = languageIn(file.text) ?? signsIn(file)
  if (language === 'jinja' || (language === undefined && outer)) markJinja(file)
}

/** JavaScript wins: its marks cannot be anything else. */
function strongest(languages: readonly Language[]): Language {
  return languages.includes('javascript') ? 'javascript' : languages.includes('jinja') ? 'jinja' : undefined
}

/** The language of a file without templates: by its conditions, or by Ansible's full names of modules. */
const signsIn = (file: SourceFile): Language =>
  conditionsIn(file) ?? (/\bansible\.builtin\.\w+:/.test(file.text) ? 'jinja' : undefined)

function conditionsIn(file: SourceFile): Language {
  // Most files without templates have no conditions either.
  if (![...conditionKeys].some((key) => file.text.includes(`${key}:`))) return undefined
  const node = parseYaml(file, () => undefined)
  return node && strongest(conditionsOf(node).map(languageOfCondition))
}

function conditionsOf(node: Node): string[] {
  if (node.kind === 'sequence') return node.items.flatMap(conditionsOf)
  if (node.kind !== 'mapping') return []
  return node.entries.flatMap(({ key, value }) =>
    conditionKeys.has(key) ? textsOf(value) : conditionsOf(value),
  )
}

const textsOf = (node: Node): string[] =>
  node.kind === 'sequence'
    ? node.items.flatMap(textsOf)
    : node.kind === 'scalar' && typeof node.value === 'string'
      ? [node.value]
      : []

const isYaml = (name: string): boolean => /\.(?:ya?ml|json)$/.test(name)

function filesIn(folder: string, files: Files): string[] {
  return (files.list(folder) ?? []).flatMap(({ name, isDirectory }) =>
    isDirectory ? filesIn(resolve(folder, name), files) : [resolve(folder, name)],
  )
}

/** A template may be anything but text: it is told when a task renders it. */
function read(path: string, files: Files): SourceFile[] {
  try {
    const file = files.read(path)
    return file ? [file] : []
  } catch {
    return []
  }
}
