import { dirname, relative, resolve } from 'node:path'
import { type Diagnostic, InputError } from '../../errors.js'
import { missingFunction } from '../../expression/jinja/run/call.js'
import { PluginError } from '../../expression/plugins.js'
import { filesBelow } from '../../inventory/vars-files.js'
import { allTasks } from '../../playbook/check/index.js'
import { loadPlan, type PlanOptions } from '../../playbook/load.js'
import { type Include, includesIn, type Plan, type Task } from '../../playbook/plays.js'
import type { Python } from '../../python/index.js'
import { isPythonModule } from '../../python/modules.js'
import { formatPosition, type SourceFile, type Span } from '../../source.js'
import type { Files } from '../../syntax/files.js'
import { pythonTasks } from '../python-notice.js'
import { foreignFunctions, type LocatedUse } from './plugins.js'
import { type MissingRequirements, missingRequirements } from './requirements.js'

/** The features that a project uses, and those that are unavailable. */
export interface Findings {
  /** The number of tasks, by native module. */
  readonly native: ReadonlyMap<string, number>
  /** The modules and plugins that run in Python, with their source locations. */
  readonly python: ReadonlyMap<string, readonly Span[]>
  /** Errors that prevent a run from starting. */
  readonly blockers: readonly Diagnostic[]
  /** Problems that fail a task only if a host reaches it. */
  readonly conditional: readonly Diagnostic[]
  readonly warnings: readonly Diagnostic[]
  readonly requirements: readonly MissingRequirements[]
  /** Includes whose content is only known at run time. */
  readonly unresolvedIncludes: readonly Span[]
}

type Options = PlanOptions & { readonly python: Python }

/** Whether a warning is about a task that fails if a host reaches it. */
const failsWhenReached = ({ code, failsTask }: Diagnostic): boolean =>
  failsTask === true || ['unsupported-key', 'unknown-module', 'unknown-argument'].includes(code)

/** Loads everything that a run would load, and continues after errors. Does not connect to any host. */
export function examine(given: Options): Findings {
  const seen = new Map<string, SourceFile>()
  const read: Files['read'] = (path) => {
    const file = given.files.read(path)
    if (file) seen.set(resolve(path), file)
    return file
  }
  const options = { ...given, files: { ...given.files, read } }
  const main = load(options)
  const nodes = (main.plan?.plays ?? []).flatMap((play) => [...play.nodes, ...play.handlers])
  const dynamicIncludes = includesIn(nodes).filter(({ load }) => load)
  const candidates = loadCandidates(dynamicIncludes, main, options)
  const tasks = [
    ...new Map(
      [...main.tasks, ...candidates.tasks].map((task) => [formatPosition(task.span), task]),
    ).values(),
  ]
  const blockers = main.found.filter(({ severity }) => severity !== 'warning')
  const warnings = main.found.filter(({ severity }) => severity === 'warning')
  const functions = classifyFunctions(foreignFunctions(seen.values(), options.python.jinja), options.python)
  const reportedPositions = new Set(blockers.map(({ span }) => span && formatPosition(span)))
  const conditional = [
    ...warnings.filter(failsWhenReached),
    ...candidates.found.filter(failsWhenReached),
    ...functions.missing,
  ]
  return {
    native: countNative(tasks),
    python: new Map<string, readonly Span[]>([
      ...[...pythonTasks(tasks)].map(([name, spans]) => [`module ${name}`, spans] as const),
      ...[...options.python.used].map((name) => [name, []] as const),
      ...functions.found,
    ]),
    blockers,
    conditional: conditional.filter(
      ({ span }) =>
        !span ||
        (!reportedPositions.has(formatPosition(span)) && reportedPositions.add(formatPosition(span))),
    ),
    warnings: warnings.filter((one) => !failsWhenReached(one)),
    requirements: requirementsOf(main.plan, options),
    unresolvedIncludes: dynamicIncludes
      .filter((include) => !includesRoleFile(include))
      .map(({ task }) => task.span),
  }
}

interface LoadResult {
  readonly plan: Plan | undefined
  readonly tasks: readonly Task[]
  readonly found: readonly Diagnostic[]
}

function load(options: Options): LoadResult {
  let plan: Plan | undefined
  const loaded = (diagnostics: readonly Diagnostic[]): LoadResult => ({
    plan,
    tasks: plan?.plays.flatMap(allTasks) ?? [],
    found: diagnostics,
  })
  const onRead = (read: Plan): void => {
    plan = read
  }
  try {
    return loaded(loadPlan({ ...options, onRead }).warnings)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return loaded(error.diagnostics)
  }
}

const includesRoleFile = ({ task }: Include): boolean =>
  task.role !== undefined && task.action.module.name === 'include_tasks'

/** Loads the unreferenced task files of roles with a dynamic include, since `"{{ os }}.yml"` may refer to any of them. */
function loadCandidates(
  dynamicIncludes: readonly Include[],
  { plan, tasks }: LoadResult,
  options: Options,
): LoadResult {
  const known = new Set(tasks.map(({ span }) => span.file.path))
  const imports = [
    ...new Set(dynamicIncludes.filter(includesRoleFile).map(({ task }) => task.role!.path)),
  ].flatMap((name) =>
    filesBelow(resolve(name, 'tasks'), options.files)
      .filter((path) => /\.ya?ml$/.test(path) && !known.has(path))
      .map((path) => ({ import_role: { name, tasks_from: relative(resolve(name, 'tasks'), path) } })),
  )
  if (!plan?.plays[0] || imports.length === 0) return { plan: undefined, tasks: [], found: [] }
  const path = resolve(plan.plays[0].playbookDir, '.tsplay-compat.yml')
  const playbook = {
    path,
    text: JSON.stringify([{ name: '{{ "in Jinja" }}', hosts: 'all', tasks: imports }]),
  }
  const files: Files = {
    ...options.files,
    read: (each) => (each === path ? playbook : options.files.read(each)),
    isFile: (each) => each === path || options.files.isFile(each),
  }
  return load({ ...options, files, playbooks: [path], inventories: [] })
}

function classifyFunctions(uses: readonly LocatedUse[], { jinja }: Python) {
  const found = new Map<string, Span[]>()
  const missing: Diagnostic[] = []
  for (const { kind, name, span } of uses) {
    const key = `${kind} ${name}`
    if (jinja.has(kind, name)) found.set(key, [...(found.get(key) ?? []), span])
    else {
      const hint = kind === 'lookup' ? jinja.remedy(name) : missingFunction(kind, name, jinja).hint
      missing.push({ code: 'template', message: `unknown ${key}`, span, hint })
    }
  }
  return { found, missing }
}

function countNative(tasks: readonly Task[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { action, span } of tasks) {
    const { name } = action.module
    // The planner replaces an unsupported task with `fail`. Do not count these placeholders.
    const isPlaceholder = name === 'fail' && !/\bfail\b/.test(span.file.text.slice(span.start, span.end))
    if (!isPythonModule(action.module) && !isPlaceholder) counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return counts
}

function requirementsOf(
  plan: Plan | undefined,
  { cwd, files, playbooks, python, rolePaths = [], collectionPaths = [] }: Options,
) {
  const dirs = [
    ...playbooks.map((name) => dirname(resolve(cwd, name))),
    ...(plan?.plays ?? []).map((play) => play.playbookDir),
  ]
  return missingRequirements({
    cwd,
    files,
    rolePaths,
    projectDirs: [...new Set([cwd, ...dirs])],
    collectionPaths: () => [...collectionPaths, ...ansibleDirs(python)],
  })
}

/** Asks Ansible for its collection directories. The `ansible` package installs collections among Python's packages. */
function ansibleDirs({ ansible }: Python): readonly string[] {
  try {
    return ansible.request<string[]>('collection_folders', {})
  } catch (error) {
    if (error instanceof PluginError) return []
    throw error
  }
}
