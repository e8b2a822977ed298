import { basename, resolve } from 'node:path'
import { downgradeToWarnings, type Report } from '../../errors.js'
import { type Compiled, compileTemplate } from '../../expression/index.js'
import { compileJinjaFile } from '../../expression/jinja/compile.js'
import { findJinja } from '../../expression/jinja/find.js'
import { isJinja, languageHint, markJinja } from '../../expression/language.js'
import { isJinjaTemplate } from '../../expression/template/file.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { dialectOf } from '../dialect.js'
import type { Task } from '../plays.js'
import { lacksSign } from '../read/language.js'
import { searchFolders } from '../read/search.js'

/** Returns a task's template. Returns undefined unless `src` is constant and the file exists. */
export function templateFileOf(task: Task, playbookDir: string, files: Files): SourceFile | undefined {
  const { module, argumentNames, parts } = task.action
  const src = module.name === 'template' ? parts[argumentNames.indexOf('src')]?.constant?.value : undefined
  if (typeof src !== 'string' || src.startsWith('~')) return undefined
  // A template with custom delimiters is compiled when the task runs.
  if (argumentNames.some((name) => name.endsWith('_string'))) return undefined
  const path = searchFolders('templates', task, playbookDir)
    .map((dir) => resolve(dir, src))
    .find((candidate) => files.isFile(candidate))
  return path === undefined ? undefined : files.read(path)
}

/** Compiles a task's template, if it is known before the run, and reports its errors. */
export function templateOf(
  task: Task,
  playbookDir: string,
  files: Files,
  report: Report,
): Compiled | undefined {
  const file = templateFileOf(task, playbookDir, files)
  if (file && lacksSign(task.span.file)) checkOtherTags(file, task, report)
  if (!file || !dialectOf(task.span).rendersFilesAsJinja)
    return file && compileTemplate(file, report, { files })
  // Ansible reads a template only when a host reaches its task.
  if (isJinjaTemplate(file, true)) markJinja(file)
  const mayBeSkipped = task.keywords.when.length > 0 || task.keywords.ignore_errors || task.isConditional
  return compileTemplate(file, mayBeSkipped ? downgradeToWarnings(report) : report, { files })
}

/** Refuses a template with tags of another language than that of its task, which no expression shows. */
function checkOtherTags(file: SourceFile, task: Task, report: Report): void {
  const tags = otherTagsIn(file, task)
  if (!tags) return
  const message = `the template ${basename(file.path)} has ${tags}, and no expression in this file shows its language`
  report({ code: 'template', message, span: task.span, hint: languageHint })
}

function otherTagsIn(file: SourceFile, { span, role }: Task): string | undefined {
  const hasEjs = file.text.includes('<%')
  if (isJinja(span.file)) return hasEjs ? '<% %>' : undefined
  if (hasEjs && file.path.endsWith('.ejs')) return undefined
  // A *.j2 is rendered in either language, but the role around it may be Ansible's.
  if (file.path.endsWith('.j2') && !span.file.path.startsWith(`${role?.path}/`)) return undefined
  return findJinja(file.text) && compileJinjaFile(file, () => undefined) ? '{{ }}' : undefined
}
