import { dirname, join, resolve, sep } from 'node:path'
import type { Report } from '../../errors.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { reportingMemo } from '../../syntax/memo.js'
import type { Compiled } from '../compiled.js'
import { compileJinjaFile } from '../jinja/compile.js'
import { findJinja } from '../jinja/find.js'
import { isJinja } from '../language.js'
import { locator } from '../locate.js'
import type { IncludeResult } from './include.js'
import { compileTags } from './render.js'

export interface TemplateOptions {
  /** The source of included templates. If absent, `include` is an error. */
  readonly files?: Files | undefined
}

const compileOnce = reportingMemo<SourceFile, Compiled | undefined>((file) => file)

/**
 * Compiles an EJS or Jinja template file and caches the result. EJS includes are resolved here, so that their errors and
 * variables are known before the run. They must be inside the template's directory.
 * @returns `undefined` after reporting all errors, if there are any
 */
export function compileTemplate(
  file: SourceFile,
  report: Report,
  options: TemplateOptions = {},
): Compiled | undefined {
  return compileOnce(file, report, (reportOnce) => {
    if (isJinjaTemplate(file, false)) return compileJinjaFile(file, reportOnce)
    return compileFile(file, reportOnce, options.files, dirname(file.path), [file.path])
  })
}

/**
 * Whether a template file uses Jinja. In a Jinja task, all templates do, except `.ejs` files without Jinja tags. In other
 * tasks, `.j2` files do, unless they contain EJS tags and no valid Jinja tags.
 */
export function isJinjaTemplate(file: SourceFile, isTaskInJinja: boolean): boolean {
  if (isJinja(file)) return true
  if (file.path.endsWith('.ejs')) return isTaskInJinja && findJinja(file.text) !== undefined
  if (isTaskInJinja || !file.path.endsWith('.j2')) return isTaskInJinja
  return !file.text.includes('<%') || (!!findJinja(file.text) && !!compileJinjaFile(file, () => undefined))
}

function compileFile(
  file: SourceFile,
  report: Report,
  files: Files | undefined,
  root: string,
  chain: readonly string[],
): Compiled | undefined {
  const { text } = file
  const span = { file, start: 0, end: text.length }
  const include = files && ((name: string) => includeFile(name, file, report, files, root, chain))
  return compileTags({ text, span, locate: locator(text, span), include }, report)
}

function includeFile(
  name: string,
  from: SourceFile,
  report: Report,
  files: Files,
  root: string,
  chain: readonly string[],
): IncludeResult {
  const path = join(dirname(from.path), /\.[^/]*$/.test(name) ? name : `${name}.ejs`)
  if (name.startsWith('/') || !isInside(path, root, files))
    return {
      problem: `${name} is outside of ${root}`,
      hint: 'a template can only include files from its own directory',
    }
  if (chain.includes(path))
    return { problem: `templates include each other: ${[...chain, path].join(' → ')}` }
  const file = files.read(path)
  if (!file) return { problem: `there is no template ${path}` }
  const compiled = compileFile(file, report, files, root, [...chain, path])
  return compiled ? { compiled } : { problem: `${path} has errors` }
}

function isInside(path: string, root: string, files: Files): boolean {
  const realPathOf = (each: string) => resolve(files.realPath?.(each) ?? each)
  return resolve(path).startsWith(resolve(root) + sep) && realPathOf(path).startsWith(realPathOf(root) + sep)
}
