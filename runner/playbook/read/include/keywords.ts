import type { Span } from '../../../source.js'
import { dialectOf } from '../../dialect.js'
import { inheritable, isLoop } from '../keywords.js'

const importKeywords: ReadonlySet<string> = new Set([
  ...inheritable,
  'collections',
  'name',
  'vars',
  'tags',
  'when',
  'environment',
  'delegate_to',
  'delegate_facts',
  'notify',
])
const includeKeywords: ReadonlySet<string> = new Set([
  'collections',
  'name',
  'vars',
  'tags',
  'when',
  'loop_control',
])

/** Further keywords that Ansible accepts on includes. `no_log` and `timeout` do not affect the included tasks. */
const jinjaIncludeKeywords: ReadonlySet<string> = new Set([
  'args',
  'ignore_errors',
  'listen',
  'no_log',
  'register',
  'run_once',
  'timeout',
])

/** Keywords that Ansible accepts on an import but ignores. */
const ignoredOnImports: ReadonlySet<string> = new Set(
  'args async changed_when delay failed_when listen loop_control poll register retries until'.split(' '),
)

/** Whether this import or include accepts a task keyword. */
export function takesKeyword(directive: string, key: string, { file }: Span): boolean {
  if (directive.startsWith('import_'))
    return importKeywords.has(key) || (dialectOf({ file }).allowsIdleKeywords && ignoredOnImports.has(key))
  return (
    includeKeywords.has(key) ||
    isLoop(key) ||
    (dialectOf({ file }).allowsIncludeKeywords && jinjaIncludeKeywords.has(key))
  )
}

/** Whether tasks can inherit the keyword from an import, or from the `apply` of an include. */
export const isInherited = (key: string): boolean => importKeywords.has(key)
