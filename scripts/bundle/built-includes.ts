import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parse } from 'yaml'
import { changesInventory } from '../../runner/engine/run.js'
import { shippedDigest } from '../../runner/library/digest.js'
import { namesSetBy, namesUsedBy, tasksOf } from '../../runner/plan/check/index.js'
import type { Include, PlanNode, Play, Task } from '../../runner/plan/plays.js'
import type { ShippedInclude, ShippedRole } from '../../runner/plan/read/deferred/shipped-includes.js'
import { splitNames } from '../../runner/plan/read/deferred/summary.js'
import { secretsOf } from '../../runner/plan/read/role/argument-spec.js'
import { diskFiles } from '../../runner/syntax/files.js'
import type { Layer } from '../../runner/vars/layers.js'
import { shippedPlans } from './shipped-plans.js'

/** Generates the source that replaces runner/plan/read/deferred/shipped-includes.ts in the bundle. */
export function builtIncludes(root: string): string {
  const { includes, roles, digest } = summarizeIncludes(root)
  return `export const shippedIncludes = new Map(${JSON.stringify([...includes])})
export const shippedRoles = new Map(${JSON.stringify([...roles])})
export const summarized = ${JSON.stringify({ digest })}
`
}

export interface Summaries {
  readonly digest: string
  readonly includes: ReadonlyMap<string, ShippedInclude>
  readonly roles: ReadonlyMap<string, ShippedRole>
}

/**
 * Summarizes the includes of all shipped playbooks, so that they can be loaded lazily. Skips includes whose name is computed at
 * run time, and those that must be loaded eagerly because they change the inventory or expose variables to later tasks.
 */
export function summarizeIncludes(root: string): Summaries {
  const includes = new Map<string, ShippedInclude>()
  const layers = new Set<Layer>()
  for (const { plays } of shippedPlans(root))
    for (const play of plays) {
      const nodes = [...play.nodes, ...play.handlers]
      for (const layer of nodes.flatMap(tasksOf).flatMap((task) => task.layers)) layers.add(layer)
      for (const include of nodes.flatMap(includesOf)) {
        if (include.load || exposesVariables(include) || tasksOf(include).some(changesInventory)) continue
        const { file, start } = include.task.span
        const key = `${relative(root, file.path)}:${start}`
        includes.set(key, mergeSummaries(summarize(include, play, root), includes.get(key)))
      }
    }
  const names = new Set([...includes.values()].flatMap(({ roles }) => splitNames(roles)))
  return {
    digest: shippedDigest(root),
    includes,
    roles: new Map([...names].map((name) => [name, summarizeRole(name, layers, root)])),
  }
}

function includesOf(node: PlanNode): Include[] {
  if (node.kind === 'include') return [node, ...node.children.flatMap(includesOf)]
  return node.kind === 'block' ? [...node.block, ...node.rescue, ...node.always].flatMap(includesOf) : []
}

/** Whether the include exposes role variables to the rest of the play, as `import_role` does. */
function exposesVariables({ task, children, exposes }: Include): boolean {
  const isRole = task.action.module.name === 'include_role'
  return exposes.length > 0 || children.some((node) => nodeExposesVariables(node, isRole))
}

/** Like `exposesVariables`, for any node. Each role is wrapped in a block; `isIncluded` marks an include's direct child. */
function nodeExposesVariables(node: PlanNode, isIncluded = false): boolean {
  if (node.kind === 'include') return exposesVariables(node)
  if (node.kind !== 'block') return false
  const isImported = node.ask !== undefined && !isIncluded
  return (
    isImported || [...node.block, ...node.rescue, ...node.always].some((inner) => nodeExposesVariables(inner))
  )
}

function summarize(include: Include, play: Play, root: string): ShippedInclude {
  const tasks = include.children.flatMap(tasksOf)
  const outerLayers = new Set(include.task.layers)
  const inner = [...new Set(tasks.flatMap((task) => task.layers))].filter((layer) => !outerLayers.has(layer))
  const nonRoleLayers = inner.filter((layer) => roleOf(layer, root) === undefined)
  const used = (all: readonly Task[], layers: readonly Layer[]) =>
    namesUsedBy(all, layers, play.playbookDir, diskFiles())
  // Tasks inherit keywords of the include, such as `when`. These differ between call sites, so exclude their variables.
  const includeUses = used([include.task], [])
  return {
    changesInventory: changesInventory(include),
    sets: joinNames(namesSetBy(tasks)),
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
function mergeSummaries(one: ShippedInclude, other = one): ShippedInclude {
  const mergeNames = (key: 'sets' | 'defines' | 'uses' | 'roles') =>
    joinNames([one[key], other[key]].flatMap(splitNames))
  return {
    changesInventory: one.changesInventory || other.changesInventory,
    sets: mergeNames('sets'),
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
    options: joinNames(options.map(([option]) => option)),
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
