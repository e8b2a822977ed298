import type { Diagnostic, Report } from '../../errors.js'
import type { AnyModule } from '../../modules/kit/module.js'
import { unsupportedReason } from '../../modules/kit/unsupported-arguments.js'
import { findModule } from '../../modules/registry.js'
import {
  isPythonModule,
  type ModuleSearchContext,
  type PythonModule,
  type UnavailableModule,
} from '../../python/modules.js'
import type { MappingEntry, MappingNode } from '../../syntax/node.js'
import { dialectOf } from '../dialect.js'
import { readAction } from './action.js'
import { actionNames, type FoundModule, lookUpModule, shortName } from './action-names.js'
import { isAction, moduleEntry } from './action-words.js'
import { type ParseContext, type Reader, recordErrors } from './context.js'
import { isLoop, supported, unsupportedKeywords } from './keywords.js'
import { givenArguments, isUnknownArgument } from './missing.js'
import { roleFolder } from './role/find.js'
import { collectionsOf, nodeOf } from './structure.js'

/**
 * Returns a reader that resolves a task's module to a Python module in two cases: the project overrides the module, or the
 * task needs a module, argument or value that only the user's Ansible supports. If Ansible cannot run the task either, the
 * reader adds the reason to the task's errors.
 */
export function withPython(task: MappingNode, context: ParseContext, reader: Reader): Reader {
  const action = actionOf(task, reader)
  if (!action) return reader
  const withModule = (module: AnyModule | undefined): Reader => ({
    ...reader,
    library: { ...reader.library, replaced: new Map([[action.key, module]]) },
  })
  const customModule = findCustomModule(action, task, context, reader)
  const manager = customModule ? undefined : managerFor(action, task, reader)
  const resolved =
    customModule ?? findPythonModule(manager ? { ...action, key: manager } : action, task, context, reader)
  if (!resolved) return manager ? withModule(findModule(manager)) : reader
  if (isPythonModule(resolved)) return withModule(resolved)
  const report: Report = (problem) => reader.report(withReason(problem, action, resolved))
  return { ...(customModule ? withModule(undefined) : reader), report }
}

const searchOf = (task: MappingNode, context: ParseContext, reader: Reader): ModuleSearchContext => ({
  collections: [...collectionsOf(task, reader), ...(context.collections ?? [])],
  role: context.role?.path,
})

/** Finds a module in the project that shadows a native module. */
function findCustomModule(action: MappingEntry, task: MappingNode, context: ParseContext, reader: Reader) {
  const { ansible, modules } = reader.python
  if (!dialectOf(task.span).prefersPythonModules || !lookUpModule(action.key, reader.library))
    return undefined
  const search = searchOf(task, context, reader)
  const collections = [...(context.role?.collections ?? []), ...search.collections]
  const isListed = collections.some((collection) => ansible.own.isInCollection(action.key, collection))
  if (!isListed && !ansible.own.has('module', action.key)) return undefined
  const found = modules.find(action.key, search, givenArguments(undefined, action, task))
  return isPythonModule(found) ? found : { reason: "the project's own module needs Ansible", ...found }
}

/** Picks `apt` or `dnf` for a `package` task if only one of them accepts its arguments. Ansible forwards such arguments. */
function managerFor(action: MappingEntry, task: MappingNode, reader: Reader): string | undefined {
  if (shortName(action.key) !== 'package' || !dialectOf(task.span).prefersPythonModules) return undefined
  const found = lookUpModule(action.key, reader.library)!
  const given = givenArguments(found, action, task)
  if (!given.some((key) => isUnknownArgument(found, key))) return undefined
  const [only, other] = ['apt', 'dnf'].filter((name) => {
    const manager = lookUpModule(name, reader.library)!
    return given.every(
      (key) => !isUnknownArgument(manager, key) || unsupportedReason(name, key) !== undefined,
    )
  })
  return other === undefined ? only : undefined
}

/** Registers the modules and plugins of a play's roles early, because `pre_tasks` are parsed first and may use them. */
export function addRolePlugins(play: MappingNode, context: ParseContext, reader: Reader): void {
  const roles = nodeOf(play, 'roles')
  for (const entry of roles?.kind === 'sequence' ? roles.items : []) {
    const name = entry.kind === 'mapping' ? (nodeOf(entry, 'role') ?? nodeOf(entry, 'name')) : entry
    const folder = name?.kind === 'scalar' ? roleFolder(String(name.value), context, reader) : undefined
    if (folder) reader.python.ansible.addFolder(folder, 'role')
  }
}

/** Returns the entry that names the task's module: a native module if any, otherwise the first key that is not a keyword. */
function actionOf(task: MappingNode, reader: Reader): MappingEntry | undefined {
  const actionKeyword = task.entries.find(({ key }) => isAction(key))
  if (actionKeyword) return moduleEntry(actionKeyword, { ...reader, report: () => undefined })
  const others = task.entries.filter(
    ({ key }) => !supported.handler.has(key) && !isLoop(key) && !unsupportedKeywords.has(key),
  )
  return others.length < 2
    ? others[0]
    : (others.find(({ key }) => actionNames(reader.library).has(key)) ?? others[0])
}

/** Looks up a Python module for the task. Returns undefined if the native module supports everything that it needs. */
function findPythonModule(
  action: MappingEntry,
  task: MappingNode,
  context: ParseContext,
  reader: Reader,
): PythonModule | UnavailableModule | undefined {
  const found = lookUpModule(action.key, reader.library)
  if (
    found
      ? found.kind === 'control'
      : actionNames(reader.library).has(action.key) || !/^[\w.-]+$/.test(action.key)
  )
    return undefined
  const defaults = found && context.keywords.module_defaults.get(found.module.name)
  const given = [...givenArguments(found, action, task), ...(defaults ?? []).map(({ key }) => key)]
  const unknown = found ? given.filter((key) => isUnknownArgument(found, key)) : []
  const values = found && unknown.length === 0 ? unsupportedValues(found, action, task, reader) : new Map()
  const lacking = [...unknown, ...values.keys()]
  if (found && lacking.length === 0) return undefined
  const native = found && { module: found.module as AnyModule, lacking, values }
  return reader.python.modules.find(action.key, searchOf(task, context, reader), given, native)
}

/** Returns the constant arguments of a Jinja task whose values the native module rejects. */
function unsupportedValues(found: FoundModule, action: MappingEntry, task: MappingNode, reader: Reader) {
  const values = new Map<string, unknown>()
  if (!dialectOf(task.span).prefersPythonModules || !reader.python.ansible.isInstalled) return values
  const { reader: quiet, errors } = recordErrors({ ...reader, report: () => undefined })
  const { argumentNames, parts } = readAction(found, action, task, new Map(), quiet)
  for (const [index, { constant, span }] of parts.entries())
    if (constant && errors.some((error) => error.code === 'bad-argument' && error.span === span))
      values.set(argumentNames[index]!, constant.value)
  return values
}

/** Adds the reason from Ansible to a diagnostic about a missing module or argument. */
function withReason(
  problem: Diagnostic,
  action: MappingEntry,
  { reason, hint }: UnavailableModule,
): Diagnostic {
  const isModuleProblem =
    problem.span === action.keySpan && ['unknown-module', 'unsupported-key'].includes(problem.code)
  if (!isModuleProblem && problem.code !== 'unknown-argument') return problem
  if (reason === undefined) return { ...problem, hint: problem.hint ?? hint }
  if (problem.code === 'unknown-module')
    return { ...problem, message: `'${action.key}' cannot run: ${reason}`, hint }
  return { ...problem, message: `${problem.message} (${reason})`, hint: problem.hint ?? hint }
}
