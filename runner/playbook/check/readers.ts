import { dirname, resolve } from 'node:path'
import { InputError } from '../../errors.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import type { Node } from '../../syntax/node.js'
import { parseYaml } from '../../syntax/yaml.js'
import { isConditionKey } from '../read/language/signs.js'
import { readIfText } from '../read/language.js'

/** The directories of a project that have code. Others may be large, or unrelated. */
const codeFolders = ['roles', 'playbooks', 'tasks', 'handlers', 'templates', 'collections']

/** Bounds the search if directories link to each other. */
const maxDepth = 8

const isYaml = (path: string): boolean => /\.ya?ml$/.test(path)
const isScript = (path: string): boolean => /\.[cm]?[jt]s$/.test(path)
const isSource = (path: string): boolean =>
  isYaml(path) || isScript(path) || /\.(?:j2|jinja2?|ejs)$|\/templates\//.test(path)

/** A template may have any name. Archives and keys are not opened. */
const mayBeCode = (path: string): boolean =>
  isSource(path) || /\.(?:conf|cfg|ini|toml|json|sh|txt|tmpl|tpl|service)$/.test(path)

const tagsIn = (text: string): string[] => text.match(/\{\{.*?\}\}|\{%.*?%\}|<%.*?%>/gs) ?? []

/** Also finds the names that may be undefined, such as `vars.NAME` and `NAME | default(1)`. */
export const wordsInTags = (text: string): string[] => tagsIn(text).flatMap((tag) => tag.match(/\w+/g) ?? [])

function pathsIn(folder: string, files: Files, depth: number): string[] {
  try {
    return (files.list(folder) ?? []).flatMap(({ name, isDirectory }) => {
      const path = resolve(folder, name)
      if (name.startsWith('.') || name === 'node_modules') return []
      if (isDirectory) return depth > 0 ? pathsIn(path, files, depth - 1) : []
      return isSource(path) ? [path] : []
    })
  } catch (error) {
    if (error instanceof InputError) return []
    throw error
  }
}

/** Returns the task files, templates and code in these directories and below them. */
export const sourcesIn = (folders: readonly string[], files: Files): SourceFile[] =>
  [...new Set(folders.flatMap((folder) => pathsIn(folder, files, maxDepth)))].flatMap((path) =>
    readIfText(path, files),
  )

/**
 * Returns the code of a project, whether or not this run loads it.
 * @param values the text of the inventory's values. The files that it names count too, such as hooks, and those that they name
 */
export function projectSources(roots: readonly string[], values: string, files: Files): SourceFile[] {
  const named = new Map<string, SourceFile>()
  const follow = (text: string, folders: readonly string[]): void => {
    // A path may continue a template, as in `{{ inventory_dir }}/hook.yaml`.
    const words = new Set(
      text.match(/[\w./-]+/g)?.flatMap((word) => (/\.\w+$/.test(word) ? [word, `./${word}`] : [])),
    )
    for (const path of folders.flatMap((folder) => [...words].map((word) => resolve(folder, word))))
      if (!named.has(path) && mayBeCode(path) && files.isFile(path))
        for (const file of readIfText(path, files)) {
          named.set(path, file)
          const own = [dirname(path), resolve(dirname(path), 'templates'), ...roots]
          if (isYaml(path)) follow(file.text, own)
        }
  }
  follow(values, roots)
  return [
    ...named.values(),
    ...roots.flatMap((root) => pathsIn(root, files, 0)).flatMap((path) => readIfText(path, files)),
    ...sourcesIn(
      roots.flatMap((root) => codeFolders.map((name) => resolve(root, name))),
      files,
    ),
  ]
}

/** Returns the expressions in a YAML document: its tags and its conditions. Keys and comments read nothing. */
function expressionsIn(node: Node | undefined, key = ''): string[] {
  if (node?.kind === 'sequence') return node.items.flatMap((item) => expressionsIn(item, key))
  if (node?.kind === 'mapping') return node.entries.flatMap((entry) => expressionsIn(entry.value, entry.key))
  if (typeof node?.value !== 'string') return []
  return isConditionKey(key) ? [node.value] : tagsIn(node.value)
}

function codeOf(file: SourceFile): string[] {
  if (isYaml(file.path)) return expressionsIn(parseYaml(file, () => undefined))
  return isScript(file.path) ? [file.text.replace(/\/\*.*?\*\/|(?<!\S)\/\/[^\n]*/gs, '')] : tagsIn(file.text)
}

/**
 * Whether one of the files reads a variable. It searches the text, so it also finds optional and indirect reads.
 * @param inStrings whether a name in quotes counts, as in `lookup('vars', 'NAME')`. It may also be that of a role or a module
 */
export function isReadIn(sources: readonly SourceFile[], name: string, inStrings: boolean): boolean {
  const word = new RegExp(`\\b${RegExp.escape(name)}\\b`)
  const reads = (code: string) => word.test(inStrings ? code : code.replace(/'[^'\n]*'/g, ''))
  return sources.some((file) => file.text.includes(name) && codeOf(file).some(reads))
}

/** Returns the strings in a value, at any depth. */
export function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : []
}
