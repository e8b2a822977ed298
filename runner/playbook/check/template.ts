import { basename, resolve } from 'node:path'
import { downgradeToWarnings, type Report } from '../../errors.js'
import { type Compiled, compileTemplate } from '../../expression/index.js'
import {
  isGuessed,
  isJinja,
  javascriptHint,
  markedLanguage,
  markJinja,
  mayBeAnsible,
} from '../../expression/language.js'
import { ejsNames, isJinjaTemplate } from '../../expression/template/file.js'
import type { SourceFile } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { dialectOf } from '../dialect.js'
import type { Task } from '../plays.js'
import { hasValidJinja } from '../read/language/templates.js'
import { searchFolders } from '../read/search.js'

/** Compiles a task's template and reports its errors. Returns undefined unless `src` is constant and the file exists. */
export function templateOf(
  task: Task,
  playbookDir: string,
  files: Files,
  report: Report,
): Compiled | undefined {
  const { module, argumentNames, parts } = task.action
  const src = module.name === 'template' ? parts[argumentNames.indexOf('src')]?.constant?.value : undefined
  if (typeof src !== 'string' || src.startsWith('~')) return undefined
  // A template with custom delimiters is compiled when the task runs.
  if (argumentNames.some((name) => name.endsWith('_string'))) return undefined
  const path = searchFolders('templates', task, playbookDir)
    .map((dir) => resolve(dir, src))
    .find((candidate) => files.isFile(candidate))
  const file = path === undefined ? undefined : files.read(path)
  if (file) checkOtherTags(file, task, files, report)
  if (file) checkJinjaTags(file, task, report)
  if (!file || !dialectOf(task.span).rendersFilesAsJinja)
    return file && compileTemplate(file, report, { files })
  // Ansible reads a template only when a host reaches its task.
  if (isJinjaTemplate(file, true)) markJinja(file)
  const mayBeSkipped = task.keywords.when.length > 0 || task.keywords.ignore_errors || task.isConditional
  return compileTemplate(file, mayBeSkipped ? downgradeToWarnings(report) : report, { files })
}

/** Warns if Jinja could render the tags of a template that is read as EJS, and nothing declares that language. */
function checkJinjaTags(file: SourceFile, { span, isShipped }: Task, report: Report): void {
  if (isShipped || markedLanguage(span.file) || isJinjaTemplate(file, isJinja(span.file))) return
  if ((file.path.endsWith('.ejs') && !mayBeAnsible(span.file)) || !hasValidJinja(file)) return
  report({
    code: 'template',
    severity: 'warning',
    message: `the tags of Jinja in ${basename(file.path)} are kept as text, because the template is read as EJS`,
    span,
    hint: `For Jinja, name the template *.j2. The line '# tsplay: javascript' in this file ends this warning`,
  })
}

/** Warns if EJS could render the tags of a template that is read as Jinja. */
function checkOtherTags(file: SourceFile, { span }: Task, files: Files, report: Report): void {
  const start = file.text.indexOf('<%')
  if (start < 0 || markedLanguage(span.file) === 'jinja' || !isJinjaTemplate(file, isJinja(span.file))) return
  // Among files that are certainly Ansible's, only the name suggests that the tags are not for another program.
  const isAnsible = isJinja(span.file) && !isGuessed(span.file)
  if ((isAnsible && file.path.endsWith('.j2')) || !ejsNames(file, files)) return
  const mustRename = isAnsible || file.path.endsWith('.j2')
  report({
    code: 'template',
    severity: 'warning',
    message: `<% %> in ${basename(file.path)} is kept as text, because the template is read as Jinja`,
    span,
    hint: [mustRename && 'For EJS, name the template *.ejs', isJinja(span.file) && javascriptHint]
      .filter(Boolean)
      .join('. '),
  })
}
