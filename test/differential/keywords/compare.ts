import { isDeepStrictEqual } from 'node:util'
import { tsplay } from '../programs.js'
import { type Effects, effectsOf, type Program } from '../project.js'
import { type KeywordCase, projectOf } from './generate.js'
import { subjects } from './subjects.js'

/** Ansible's errors for a playbook or a value. A task that fails by itself has none of them. */
const rejection =
  /\[ERROR\]|Task failed: (?!Timed out|Action failed|Failed to connect)|is undefined|invalid characters|Omit scalar|lookup plugin|Conditionals must|'loop' value|`loop` value/

/** The keywords of which tsplay may refuse a valid form, because it reads them before the run. */
const staticKeywords = 'collections index_var listen loop_var module_defaults vars vars_files'.split(' ')

const mayRefuse = ({ keyword, form, value }: KeywordCase): boolean =>
  staticKeywords.includes(keyword) || (form !== 'omit' && !subjects[keyword]!.values.includes(value))

/** Whether tsplay has an error that names the keyword or the place of its value. */
const namesProblem = ({ keyword }: KeywordCase, { messages }: Effects): boolean =>
  messages.includes(keyword) || /\.yml:\d+:\d+/.test(messages)

/** The titles of tasks are no effects, if a program has made them up. */
const linesOf = ({ keyword, value }: KeywordCase, { lines }: Effects): string[] =>
  lines.map((line) =>
    keyword === 'name' && value !== 'text'
      ? line.replace(/(?<=^|\| ).*? ([ab] ok \["x)/g, '$1')
      : line.replace('Gathering Facts', 'Gather facts'),
  )

function verdictOf(one: KeywordCase, expected: Effects, actual: Effects): string {
  if (isDeepStrictEqual(linesOf(one, expected), linesOf(one, actual))) return 'same'
  if (rejection.test(expected.messages))
    return namesProblem(one, actual) ? 'both refuse' : 'only Ansible refuses'
  if (actual.messages.includes(', but Ansible ')) return 'tsplay warns'
  return mayRefuse(one) && namesProblem(one, actual) ? 'tsplay refuses by name' : 'different'
}

export async function compareKeyword(one: KeywordCase, ansible: Program) {
  const project = projectOf(one)
  const [expected, actual] = [await effectsOf(project, ansible), await effectsOf(project, tsplay)]
  return { expected, actual, verdict: verdictOf(one, expected, actual) }
}
