import { resolve } from 'node:path'
import { downgradeToWarnings, type Report } from '../../errors.js'
import { type Compiled, compileTemplate } from '../../expression/index.js'
import { isJinja, markJinja } from '../../expression/language.js'
import { isJinjaTemplate } from '../../expression/template/file.js'
import type { Files } from '../../syntax/files.js'
import type { Task } from '../plays.js'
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
  if (!file || !isJinja(task.span.file)) return file && compileTemplate(file, report, { files })
  // Ansible reads a template only when a host reaches its task.
  if (isJinjaTemplate(file, true)) markJinja(file)
  const mayBeSkipped = task.keywords.when.length > 0 || task.keywords.ignore_errors || task.isConditional
  return compileTemplate(file, mayBeSkipped ? downgradeToWarnings(report) : report, { files })
}
