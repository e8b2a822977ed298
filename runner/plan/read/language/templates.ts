import { dirname, resolve } from 'node:path'
import { compileJinjaFile } from '../../../expression/jinja/compile.js'
import { findJinja } from '../../../expression/jinja/find.js'
import { ejsNames } from '../../../expression/template/file.js'
import type { SourceFile } from '../../../source.js'
import type { Files } from '../../../syntax/files.js'
import type { Node } from '../../../syntax/node.js'
import { magicNames } from '../../../vars/magic.js'

/** The files that share a language, and the directories in which their templates are. */
export interface Unit {
  readonly sources: readonly SourceFile[]
  readonly folders: readonly string[]
  readonly files: Files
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

/** Returns the `src` of a `template` task, unless the task has options of Jinja. */
function sourceOf(args: Node): string | undefined {
  if (args.kind === 'scalar') return /(?:^|\s)src=["']?([^\s"']+)/.exec(String(args.value))?.[1]
  if (args.kind !== 'mapping' || args.entries.some(({ key }) => /_(?:string|blocks)$/.test(key)))
    return undefined
  const src = args.entries.find(({ key }) => key === 'src')?.value
  return src?.kind === 'scalar' ? String(src.value) : undefined
}

/** Go's templates have the delimiters of Jinja. */
const goTag =
  /\{\{-?\s*(?:[.$]|(?:range|end|if|else|with|json|index|printf|template|define)\b[^|}]).*?\}\}|\{\{-?\s*end\s*-?\}\}/gs

const isValidJinja = (template: SourceFile): boolean =>
  compileJinjaFile(template, () => undefined) !== undefined

/** Whether a template was written for JavaScript: Jinja cannot read it, or its `<% %>` tags are EJS and not ERB or JSP. */
function isForJavascript(template: SourceFile, { sources, files }: Unit): boolean {
  const { path, text } = template
  const hasJinja = findJinja(text) !== undefined
  if (path.endsWith('.ejs') && !hasJinja) return true
  const names = ejsNames(template, files)
  if (!names) return false
  const isJ2 = path.endsWith('.j2')
  if (!text.includes('<%')) return !isValidJinja(template) && !isJ2 && !findJinja(text.replace(goTag, ''))
  if (!isValidJinja(template) || (!hasJinja && !isJ2)) return true
  const isDefined = (name: string) =>
    magicNames.has(name) ||
    sources.some((source) => new RegExp(`\\b${name}:|register: ${name}\\b`).test(source.text))
  return !(hasJinja && isJ2) && [...names].some(isDefined)
}

/**
 * Returns whether the arguments of a `template` task name a template that was written for JavaScript.
 * It is `doubtful` if it also has valid tags of Jinja.
 */
export function javascriptTemplate(args: Node, unit: Unit): 'certain' | 'doubtful' | undefined {
  const src = sourceOf(args)
  if (src === undefined) return undefined
  const [template] = [...unit.folders, dirname(args.span.file.path)]
    .flatMap((folder) => [resolve(folder, 'templates', src), resolve(folder, src)])
    .filter((path) => unit.files.isFile(path))
    .flatMap((path) => readIfText(path, unit.files))
  if (!template) return src.endsWith('.ejs') ? 'certain' : undefined
  if (!isForJavascript(template, unit)) return undefined
  return findJinja(template.text) && isValidJinja(template) ? 'doubtful' : 'certain'
}
