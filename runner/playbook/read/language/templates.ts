import { dirname, resolve } from 'node:path'
import { compileJinjaFile } from '../../../expression/jinja/compile.js'
import { findJinja } from '../../../expression/jinja/find.js'
import { ejsNames } from '../../../expression/template/file.js'
import type { SourceFile } from '../../../source.js'
import type { Files } from '../../../syntax/files.js'
import type { MappingNode, Node } from '../../../syntax/node.js'
import { entryOf } from '../../../syntax/read.js'
import { magicNames } from '../../../vars/magic.js'
import type { Sign } from './conditions.js'

/** The files that share a language, and the directories in which their templates are. */
export interface Unit {
  readonly sources: readonly SourceFile[]
  readonly folders: readonly string[]
  readonly files: Files
  /** Whether another file uses these, and may give them variables. */
  readonly isNested: boolean
  /** Whether the inventory or `-e` has a variable. */
  hasVariable(name: string): boolean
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

const isTemplateModule = (text: string): boolean => /^(?:ansible\.legacy\.)?template(?:\s|$)/.test(text)

/** Returns the `src` of a `template` task in any of its forms, unless the task has options of Jinja. */
export function templateSourceOf(task: MappingNode): string | undefined {
  const textAt = (node: Node, key: string): string | undefined => {
    const inner = node.kind === 'mapping' ? entryOf(node, key)?.value : node
    return inner?.kind === 'scalar' ? String(inner.value) : undefined
  }
  const action = task.entries.find(({ key, value }) =>
    isTemplateModule(/^(?:local_)?action$/.test(key) ? (textAt(value, 'module') ?? '') : key),
  )
  const parts = action ? [action.value, entryOf(task, 'args')?.value ?? []].flat() : []
  const keys = parts.flatMap((part) => (part.kind === 'mapping' ? part.entries.map(({ key }) => key) : []))
  if (keys.some((key) => /_(?:string|blocks)$/.test(key))) return undefined
  return parts
    .map((part) =>
      part.kind === 'scalar'
        ? /(?:^|\s)src=["']?([^\s"']+)/.exec(String(part.value))?.[1]
        : textAt(part, 'src'),
    )
    .find(Boolean)
}

/** Go's templates have the delimiters of Jinja. */
const goTag =
  /\{\{-?\s*(?:[.$]|(?:range|end|if|else|with|json|index|printf|template|define)\b[^|}]).*?\}\}|\{\{-?\s*end\s*-?\}\}/gs

/** Returns the variables that a template needs as Jinja, or undefined if it is not valid. The copy has no language yet. */
const jinjaNames = (template: SourceFile): ReadonlySet<string> | undefined =>
  compileJinjaFile({ ...template }, () => undefined)?.names

/** Whether Jinja can render a template, and would replace a part of it. */
export const hasValidJinja = (template: SourceFile): boolean =>
  /\{[{%#]/.test(template.text.replace(/<%[\s\S]*?%>/g, '')) && jinjaNames(template) !== undefined

const defines = (sources: readonly SourceFile[], name: string): boolean =>
  magicNames.has(name) ||
  sources.some(({ text }) => new RegExp(`\\b${name}["']?[:=]|(?:register|name|_var): ${name}\\b`).test(text))

/** Whether Ansible may find the variables of a template. In doubt it does: a missing variable then fails the task. */
function hasVariables(template: SourceFile, { sources, isNested, hasVariable }: Unit): boolean {
  const names = [...jinjaNames(template)!]
  if (isNested || sources.some(({ text }) => /vars_files|include_|import_|roles:/.test(text))) return true
  return names.every((name) => name === 'item' || defines(sources, name) || hasVariable(name))
}

function signOfFile(template: SourceFile, unit: Unit): Sign | undefined {
  const { path, text } = template
  const [hasJinja, hasEjs] = [findJinja(text) !== undefined, text.includes('<%')]
  const [isJ2, isEjs] = [path.endsWith('.j2'), path.endsWith('.ejs')]
  if (isEjs && !hasJinja) return 'javascript template'
  // Tasks of both languages render a *.j2 as Jinja.
  if (!isJ2 && !(isEjs && hasEjs) && hasValidJinja(template) && hasVariables(template, unit))
    return 'jinja template'
  const names = ejsNames(template, unit.files)
  if (!names) return undefined
  if (!jinjaNames(template))
    return hasEjs || (!isJ2 && !findJinja(text.replace(goTag, ''))) ? 'javascript-only template' : undefined
  // The tags may be ERB or JSP.
  const readsVariable = [...names].some((name) => defines(unit.sources, name))
  return hasEjs && (hasJinja === isJ2 ? !hasJinja : readsVariable) ? 'javascript template' : undefined
}

/** Returns the evidence in the template that a task names. */
export function signOfTemplate(task: MappingNode, unit: Unit): Sign | undefined {
  const src = templateSourceOf(task)!
  const [template] = [...unit.folders, dirname(task.span.file.path)]
    .flatMap((folder) => [resolve(folder, 'templates', src), resolve(folder, src)])
    .filter((path) => unit.files.isFile(path))
    .flatMap((path) => readIfText(path, unit.files))
  if (template) return signOfFile(template, unit)
  return src.endsWith('.ejs') ? 'javascript template' : undefined
}
