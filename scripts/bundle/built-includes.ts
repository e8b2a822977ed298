import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { parse } from 'yaml'
import { changesInventory } from '../../runner/engine/run.js'
import { shippedDigest } from '../../runner/library/digest.js'
import { namesSetBy, namesUsedBy, tasksOf } from '../../runner/playbook/check/index.js'
import { specOf } from '../../runner/playbook/check/misspelt.js'
import {
  type Include,
  includesIn,
  layersOfTasks,
  type PlanNode,
  type Play,
  type Task,
} from '../../runner/playbook/plays.js'
import type { ShippedInclude, ShippedRole } from '../../runner/playbook/read/deferred/shipped-includes.js'
import { includeKey, splitNames } from '../../runner/playbook/read/deferred/summary.js'
import { secretsOf } from '../../runner/playbook/read/role/argument-spec.js'
import { diskFiles, type Files } from '../../runner/syntax/files.js'
import type { Layer } from '../../runner/vars/layers.js'
import { shippedPlays } from './shipped-plans.js'

/** Generates the source that replaces runner/playbook/read/deferred/shipped-includes.ts in the bundle. */
export function builtIncludes({ includes, roles, digest }: Summaries): string {
  // Most includes have the same summary for each distribution.
  const texts = [...new Set(includes.map(([, summary]) => JSON.stringify(summary)))]
  const indexes = includes.map(([key, summary]) => [key, texts.indexOf(JSON.stringify(summary))])
  return `const summaries = [${texts.join()}]
export const shippedIncludes = new Map(${JSON.stringify(indexes)}.map(([key, at]) => [key, summaries[at]]))
export const shippedRoles = new Map(${JSON.stringify(roles)})
export const summarized = ${JSON.stringify({ digest })}
`
}

export interface Summaries {
  readonly digest: string
  readonly includes: readonly (readonly [key: string, ShippedInclude])[]
  readonly roles: readonly (readonly [name: string, ShippedRole])[]
}

/**
 * Summarizes the includes of all shipped playbooks, so that they can be loaded lazily. Skips includes whose name is computed at
 * run time, and those that must be loaded eagerly because they change the inventory, expose variables to later tasks, or
 * import other roles depending on where they are used.
 */
export function summarizeIncludes(root: string): Summaries {
  const includes = new Map<string, ShippedInclude>()
  const eager = new Set<string>()
  const layers = new Set<Layer>()
  const files = diskFiles()
  for (const play of shippedPlays(root, files)) {
    const nodes = [...play.nodes, ...play.handlers]
    for (const layer of layersOfTasks(nodes.flatMap(tasksOf))) layers.add(layer)
    for (const include of includesIn(nodes)) {
      const { file, start } = include.task.span
      const key = includeKey(relative(root, file.path), start, play.possibleValues)
      const exposes = includesIn([include]).some(({ exposes }) => exposes.length > 0)
      if (include.load || exposes || tasksOf(include).some(changesInventory)) eager.add(key)
      if (eager.has(key)) continue
      const summary = summarize(include, play, root, files)
      const other = includes.get(key) ?? summary
      if (!isDeepStrictEqual(summary.imports, other.imports)) eager.add(key)
      includes.set(key, mergeSummaries(summary, other))
    }
  }
  for (const key of eager) includes.delete(key)
  const names = new Set([...includes.values()].flatMap(({ roles }) => splitNames(roles)))
  return {
    digest: shippedDigest(root),
    includes: [...includes],
    roles: [...names].map((name) => [name, summarizeRole(name, layers, root)]),
  }
}

/** Returns the arguments of each `import_role` in a node, in the order in which the roles' variables reach the play. */
function importsOf(node: PlanNode, isIncluded = false): ShippedInclude['imports'] {
  if (node.kind === 'include')
    return node.children.flatMap((child) => importsOf(child, node.task.action.module.name === 'include_role'))
  if (node.kind !== 'block') return []
  const inner = [...node.block, ...node.rescue, ...node.always].flatMap((child) => importsOf(child))
  // Each role is wrapped in a block. The key of a dependency starts with its path.
  return !isIncluded && node.ask?.key.startsWith('[') ? [...inner, JSON.parse(node.ask.key)[1]] : inner
}

/** Keeps the last of equal values, because that import wins. */
const lastOfEach = <T>(values: readonly T[]): T[] =>
  values.filter((value, at) => values.findLastIndex((other) => isDeepStrictEqual(value, other)) === at)

function summarize(include: Include, play: Play, root: string, files: Files): ShippedInclude {
  const tasks = include.children.flatMap(tasksOf)
  const outerLayers = new Set(include.task.layers)
  const inner = [...layersOfTasks(tasks)].filter((layer) => !outerLayers.has(layer))
  const nonRoleLayers = inner.filter((layer) => roleOf(layer, root) === undefined)
  const used = (all: readonly Task[], layers: readonly Layer[]) =>
    namesUsedBy(all, layers, play.playbookDir, files)
  // Tasks inherit keywords of the include, such as `when`. These differ between call sites, so exclude their variables.
  const includeUses = used([include.task], [])
  return {
    changesInventory: changesInventory(include),
    imports: lastOfEach(importsOf(include)),
    sets: joinNames(namesSetBy(tasks)),
    modules: joinNames(tasks.map(({ action }) => action.module.name)),
    options: joinNames(tasks.flatMap((task) => Object.keys(specOf(task) ?? {}))),
    defines: joinNames(nonRoleLayers.flatMap(namesIn)),
    uses: joinNames([...used(tasks, nonRoleLayers)].filter((name) => !includeUses.has(name))),
    roles: joinNames([
      ...inner.flatMap((layer) => roleOf(layer, root) ?? []),
      ...includedRoles(tasks, include, root),
    ]),
  }
}

/** Returns the roles that the included tasks belong to, except the roles that enclose the include. */
function includedRoles(tasks: readonly Task[], { task: { role } }: Include, root: string): string[] {
  const outerRoles = new Set(role ? [role, ...role.parents].map(({ path }) => path) : [])
  const inside = new Set(
    tasks.flatMap((task) => task.role?.path ?? []).filter((path) => !outerRoles.has(path)),
  )
  return [...inside].map((path) => relative(join(root, 'roles'), path))
}

const namesIn = ({ vars }: Layer): string[] => [...vars.keys()]

/** Returns the role whose main defaults or vars this layer contains. A `vars_from` layer belongs to the include instead. */
function roleOf({ name, vars }: Layer, root: string): string | undefined {
  if (name !== 'role-defaults' && name !== 'role-vars') return undefined
  const [variable] = vars.values()
  const path = variable?.origin.span?.file.path
  return path === undefined
    ? undefined
    : /^([^/]+)\/\w+\/main\b/.exec(relative(join(root, 'roles'), path))?.[1]
}

const joinNames = (names: Iterable<string>): string => [...new Set(names)].sort().join(' ')

/** Merges two summaries of the same include, which may be reached from several roles and playbooks. */
function mergeSummaries(one: ShippedInclude, other: ShippedInclude): ShippedInclude {
  const mergeNames = (key: 'sets' | 'modules' | 'options' | 'defines' | 'uses' | 'roles') =>
    joinNames([one[key], other[key]].flatMap(splitNames))
  return {
    changesInventory: one.changesInventory || other.changesInventory,
    imports: one.imports,
    sets: mergeNames('sets'),
    modules: mergeNames('modules'),
    options: mergeNames('options'),
    defines: mergeNames('defines'),
    uses: mergeNames('uses'),
    roles: mergeNames('roles'),
  }
}

function summarizeRole(name: string, layers: ReadonlySet<Layer>, root: string): ShippedRole {
  const folder = join(root, 'roles', name)
  if (existsSync(join(folder, 'handlers')))
    throw new Error(`role ${name} has handlers: an include that is read later cannot add them to the play`)
  const roleLayers = [...layers].filter((layer) => roleOf(layer, root) === name)
  const options = optionsOf(join(folder, 'meta/argument_specs.yaml'))
  return {
    defines: joinNames(roleLayers.flatMap(namesIn)),
    uses: joinNames(namesUsedBy([], roleLayers, root, diskFiles())),
    secrets: joinNames(secretsOf(options, true)),
  }
}

type Options = Readonly<Record<string, { readonly no_log?: boolean }>>

/** Returns the options of all entry points in an argument spec file. */
function optionsOf(path: string): [string, Options[string]][] {
  if (!existsSync(path)) return []
  const written = parse(readFileSync(path, 'utf8')) as {
    readonly argument_specs: Readonly<Record<string, { readonly options?: Options }>>
  }
  return Object.values(written.argument_specs).flatMap(({ options = {} }) => Object.entries(options))
}
