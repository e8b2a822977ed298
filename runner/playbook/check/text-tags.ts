import { findJinja } from '../../expression/jinja/find.js'
import { languageHint, markedLanguage } from '../../expression/language.js'
import type { SourceFile } from '../../source.js'
import type { Layer } from '../../vars/layers.js'
import { magicNames } from '../../vars/magic.js'
import { dialectOf } from '../dialect.js'
import { layersOfTasks, type Task } from '../plays.js'
import type { Reader } from '../read/context.js'
import { checkLanguageLines } from '../read/language/line.js'
import { hasTextTags, refusalOfTag } from '../read/language/text-tags.js'
import { isGuessedJinja, isShipped, lacksSign } from '../read/language.js'
import { namesSetBy } from './index.js'
import { addNames } from './names.js'
import { textsIn } from './readers.js'
import { templateFileOf } from './template.js'

/**
 * Refuses each `<% … %>` that reads a variable where a guess has chosen Jinja. It first adds the variables of these tasks and
 * layers to `reader.definedNames`, so that includes that are read during the run know them too.
 */
export function checkTextTags(
  tasks: readonly Task[],
  layers: Iterable<Layer>,
  playbookDir: string,
  { definedNames, textTags, files, report }: Reader,
): void {
  for (const layer of [...layers, ...layersOfTasks(tasks)]) addNames(layer, definedNames)
  // Each task names a loop variable, also without a loop.
  const hasLoop = tasks.some(
    (task) => task.loop && task.loopControl.loopVar === 'item' && isGuessedJinja(task.span.file),
  )
  for (const name of namesSetBy(tasks)) if (name !== 'item' || hasLoop) definedNames.add(name)
  const isDefined = (name: string) => definedNames.has(name) || (magicNames.has(name) && name !== 'vars')
  const refusals = textTags.splice(0).map((tag) => refusalOfTag(tag, isDefined))
  for (const task of tasks) {
    // `templateOf` refuses all tags if the task's file has no sign.
    const file =
      isGuessedJinja(task.span.file) && !lacksSign(task.span.file) && templateFileOf(task, playbookDir, files)
    if (file && hasTextTags(file))
      refusals.push(
        refusalOfTag({ text: file.text, span: task.span }, isDefined, `the template ${file.path}`),
      )
  }
  for (const refusal of refusals) if (refusal) report(refusal)
}

/**
 * Checks `<% … %>` in inventories and files of variables, where each value has its own language.
 * @param isRead whether the user's own files read a variable. If not, its value stops nothing
 */
export function checkVariableTags(
  playbooks: readonly SourceFile[],
  layers: readonly Layer[],
  isRead: (name: string) => boolean,
  reader: Reader,
): void {
  const { report, definedNames } = reader
  const areAnsible = playbooks.every(
    (file) => dialectOf({ file }).hasJinjaSyntax && /\{\{|ansible\.builtin\./.test(file.text),
  )
  const sources = new Set<SourceFile>()
  for (const [name, { value, origin }] of [...new Set(layers)].flatMap(({ vars }) => [...vars])) {
    const { span } = origin
    if (!span || isShipped(span.file.path, reader)) continue
    sources.add(span.file)
    const texts = textsIn(value.written).filter((text) => text.includes('<%'))
    if (texts.length === 0 || dialectOf(span).hasJinjaSyntax || markedLanguage(span.file)) continue
    const mixed = texts
      .filter((text) => findJinja(text))
      .flatMap(
        (text) =>
          refusalOfTag({ text, span }, (each) => definedNames.has(each) || magicNames.has(each), name) ?? [],
      )
    const message = `<% %> in ${name} is evaluated as JavaScript, but the playbooks are Jinja`
    const isEvaluated = areAnsible && texts.some((text) => !findJinja(text))
    const problem =
      mixed[0] ?? (isEvaluated && { code: 'template' as const, message, span, hint: languageHint })
    // The shipped roles may read the variable too.
    if (problem) report(isRead(name) || !areAnsible ? problem : { ...problem, severity: 'warning' })
  }
  for (const file of sources) checkLanguageLines([file], report)
}
