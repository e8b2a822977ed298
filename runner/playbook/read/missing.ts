import { didYouMean } from '../../errors.js'
import { type Compiled, EvaluationError } from '../../expression/compiled.js'
import { hasLookup } from '../../expression/index.js'
import { unsupportedReason } from '../../modules/kit/unsupported-arguments.js'
import type { Span } from '../../source.js'
import type { MappingEntry, MappingNode, Node } from '../../syntax/node.js'
import { dialectOf } from '../dialect.js'
import { argumentNames } from './action-arguments.js'
import { actionNames, directives, type FoundModule, lookUpModule, shortName } from './action-names.js'
import { isOtherModule } from './ansible-modules.js'
import {
  type ParseContext,
  type Reader,
  readConditions,
  readValue,
  recordErrors,
  withErrorsAsWarnings,
} from './context.js'
import { argumentWords } from './free-form.js'
import { takesKeyword } from './include/keywords.js'
import { isLoop, supported } from './keywords.js'
import { isTemplate } from './structure.js'

/** Strips the collection prefix from `with_…` keys that name a built-in lookup. */
export function withShortLoopNames(task: MappingNode): MappingNode {
  if (!task.entries.some(({ key }) => key.startsWith('with_') && key.includes('.'))) return task
  const shortLookupName = (name: string) =>
    [name.replace(/^.*\./, '')].find((short) => hasLookup(short)) ?? name
  const entries = task.entries.map((entry) =>
    entry.key.startsWith('with_')
      ? { ...entry, key: `with_${shortLookupName(entry.key.slice('with_'.length))}` }
      : entry,
  )
  return { ...task, entries }
}

/**
 * Replaces a conditional task that needs an unsupported module or argument with a `fail` task, and warns. Ansible roles
 * contain tasks for many systems, so only unconditional tasks are rejected before the run.
 */
export function deferMissing(task: MappingNode, context: ParseContext, reader: Reader): MappingNode {
  if (!dialectOf(task.span).defersErrors || !isConditional(task, context)) return task
  const action = task.entries.find(({ key }) => !supported.handler.has(key) && !isLoop(key))
  const problem = action && describeUnsupported(action, task, reader)
  if (!problem) return task
  reader.report({
    code: 'unsupported-key',
    message: `${problem}: the task fails on hosts that reach it`,
    span: action.keySpan,
    severity: 'warning',
  })
  const { keySpan } = action
  const message = text(`${problem}, so this task cannot run`, keySpan)
  const fail: MappingEntry = {
    key: 'fail',
    keySpan,
    value: { kind: 'mapping', entries: [{ key: 'msg', keySpan, value: message }], span: keySpan },
  }
  const droppedKeys = new Set(['args', 'async', 'poll'])
  const entries = task.entries.filter(({ key }) => !droppedKeys.has(key))
  return { ...task, entries: entries.map((entry) => (entry === action ? fail : entry)) }
}

/** Returns a reader that downgrades errors in a conditional Ansible task to warnings. The task fails if a host reaches it. */
export function lenientReader(task: MappingNode, context: ParseContext, reader: Reader): Reader {
  if (!dialectOf(task.span).defersErrors || !isConditional(task, context)) return reader
  return withErrorsAsWarnings(reader)
}

/** Reports unknown filters and tests in a task's arguments, if they would always be evaluated. */
export function checkFunctions(node: Node, reader: Reader): void {
  if (node.kind === 'mapping') for (const { value } of node.entries) checkFunctions(value, reader)
  else if (node.kind === 'sequence') for (const item of node.items) checkFunctions(item, reader)
  else if (dialectOf(node.span).hasJinjaSyntax && isTemplate(node) && /\||\bis\b/.test(String(node.value))) {
    const { problems } = readValue(node, { ...reader, report: () => undefined })
    for (const problem of problems?.(reader.library.functions.plugins) ?? []) reader.report(problem)
  }
}

/** Whether a host may never reach the task, or the run would continue after it fails. */
const isConditional = (task: MappingNode, context: ParseContext): boolean =>
  context.isConditional === true ||
  context.handler ||
  context.keywords.when.length > 0 ||
  context.keywords.ignore_errors !== undefined ||
  task.entries.some(({ key }) => key === 'when' || key === 'ignore_errors') ||
  mayHaveNoItems(task)

const mayHaveNoItems = (task: MappingNode): boolean =>
  task.entries.some(({ key, value }) => isLoop(key) && !hasItems(key, value))

/** Parses `when`. If the loop of an Ansible task may be empty, a syntax error is a warning, and fails each item. */
export function readWhen(node: Node, task: MappingNode, reader: Reader): Compiled[] {
  if (!dialectOf(task.span).defersErrors || !mayHaveNoItems(task)) return readConditions(node, reader)
  const { reader: lenient, errors } = recordErrors(withErrorsAsWarnings(reader))
  const conditions = readConditions(node, lenient)
  const [error] = errors
  if (!error) return conditions
  const evaluate = (): never => {
    throw new EvaluationError(error.message, error.span)
  }
  return [{ names: new Set(), span: node.span, evaluate }]
}

/** Whether the loop is guaranteed to have at least one item. */
const hasItems = (key: string, list: Node): boolean =>
  list.kind === 'sequence' &&
  (key === 'loop' || key === 'with_items') &&
  list.items.some(
    (item) => key === 'loop' || item.kind === 'mapping' || (item.kind === 'scalar' && !isTemplate(item)),
  )

/** Describes the unsupported feature that a task needs. Returns undefined if there is none, or for a probable typo. */
function describeUnsupported(action: MappingEntry, task: MappingNode, reader: Reader): string | undefined {
  const name = shortName(action.key)
  if (name.startsWith('include_') && directives.has(name)) {
    const refused = task.entries.find(
      ({ key, keySpan }) => key !== action.key && !takesKeyword(name, key, keySpan),
    )
    return refused && `'${refused.key}' cannot be used with '${name}'`
  }
  if (directives.has(name) || name === 'meta' || name === 'block') return undefined
  const found = lookUpModule(action.key, reader.library)
  if (!found) {
    const isMisspelt =
      !action.key.includes('.') &&
      !reader.library.replaced?.has(action.key) &&
      !isOtherModule(action.key) &&
      didYouMean(action.key, actionNames(reader.library).names) !== undefined
    return isMisspelt ? undefined : `there is no module ${action.key}`
  }
  const unknown = givenArguments(found, action, task).find((key) => isUnknownArgument(found, key))
  if (unknown === undefined) return undefined
  const reason = unsupportedReason(found.module.name, unknown)
  return `${found.module.name} does not take ${unknown}${reason === undefined ? '' : ` (${reason})`}`
}

export function isUnknownArgument(found: FoundModule, key: string): boolean {
  const known = argumentNames(found)
  const aliases = 'aliases' in found.module ? (found.module.aliases ?? {}) : {}
  return known !== undefined && !known.has(key) && !Object.hasOwn(aliases, key)
}

export function givenArguments(
  found: FoundModule | undefined,
  action: MappingEntry,
  task: MappingNode,
): string[] {
  const args = task.entries.find(({ key }) => key === 'args')?.value
  return [action.value, args].flatMap((node) => {
    if (node?.kind === 'mapping') return node.entries.map(({ key }) => key)
    const isKeyValueString = node?.kind === 'scalar' && !found?.module.freeForm
    return isKeyValueString ? (argumentWords(node) ?? []).map(({ key }) => key) : []
  })
}

const text = (value: string, span: Span): Node => ({
  kind: 'scalar',
  value,
  style: 'quoted',
  raw: value,
  span,
})
