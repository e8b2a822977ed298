import type { Diagnostic } from '../../errors.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { isPythonModule, type PythonModule, type Refusal } from '../../python/modules.js'
import type { MappingEntry, MappingNode } from '../../syntax/node.js'
import { actionNames, lookUpModule } from './action-names.js'
import { isAction, moduleEntry } from './action-words.js'
import type { ParseContext, Reader } from './context.js'
import { isLoop, refused, supported } from './keywords.js'
import { givenArguments, isUnknownArgument } from './missing.js'
import { collectionsOf } from './structure.js'

/**
 * The reader for one task. If tsplay lacks the module or one of its arguments, and the user's Ansible has it, the name means the
 * Python module. If Ansible cannot help either, the errors of the task say why.
 */
export function withPython(task: MappingNode, context: ParseContext, reader: Reader): Reader {
  const action = actionOf(task, reader)
  const answer = action && askPython(action, task, context, reader)
  if (!answer) return reader
  if (isPythonModule(answer))
    return { ...reader, library: { ...reader.library, replaced: new Map([[action.key, answer]]) } }
  return { ...reader, report: (problem) => reader.report(explained(problem, action, answer)) }
}

/** The entry that names the module: one that tsplay has, or else the first that is no keyword. */
function actionOf(task: MappingNode, reader: Reader): MappingEntry | undefined {
  const spelled = task.entries.find(({ key }) => isAction(key))
  if (spelled) return moduleEntry(spelled, { ...reader, report: () => undefined })
  const others = task.entries.filter(
    ({ key }) => !supported.handler.has(key) && !isLoop(key) && !refused.has(key),
  )
  return others.length < 2
    ? others[0]
    : (others.find(({ key }) => actionNames(reader.library).has(key)) ?? others[0])
}

/** Undefined if tsplay has all that the task needs. */
function askPython(
  action: MappingEntry,
  task: MappingNode,
  context: ParseContext,
  reader: Reader,
): PythonModule | Refusal | undefined {
  const found = lookUpModule(action.key, reader.library)
  if (
    found
      ? found.kind === 'control'
      : actionNames(reader.library).has(action.key) || !/^[\w.-]+$/.test(action.key)
  )
    return undefined
  const defaults = found && context.keywords.module_defaults.get(found.module.name)
  const given = [...givenArguments(found, action, task), ...(defaults ?? []).map(({ key }) => key)]
  const lacking = found ? given.filter((key) => isUnknownArgument(found, key)) : []
  if (found && lacking.length === 0) return undefined
  const collections = [...collectionsOf(task, reader), ...(context.collections ?? [])]
  const native = found && { module: found.module as AnyModule, lacking }
  return reader.python.modules.find(action.key, { collections, role: context.role?.path }, given, native)
}

/** A diagnostic about the missing module or argument, with what Ansible has said. */
function explained(problem: Diagnostic, action: MappingEntry, { reason, hint }: Refusal): Diagnostic {
  const isOfModule =
    problem.span === action.keySpan && ['unknown-module', 'unsupported-key'].includes(problem.code)
  if (!isOfModule && problem.code !== 'unknown-argument') return problem
  if (reason === undefined) return { ...problem, hint: problem.hint ?? hint }
  if (problem.code === 'unknown-module')
    return { ...problem, message: `'${action.key}' cannot run: ${reason}`, hint }
  return { ...problem, message: `${problem.message} (${reason})`, hint: problem.hint ?? hint }
}
